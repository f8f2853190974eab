using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestoreProgressTests
{
    private const string Restore = "digest";

    private static readonly RestoreProgress s_empty = new(Restore, [0, 3], new Dictionary<int, KeyCounts>());
    private static readonly RestoreProgress s_oneFile = s_empty.With(2, new() { Added = 12, Persistent = 10 });

    [Theory]
    [InlineData(Restore, 10, "same", true)]
    [InlineData("another backup or shape", 10, "same", false)]
    [InlineData(Restore, 9, "same", false)]
    [InlineData(Restore, 1000, "flushed", false)]
    [InlineData(Restore, 1000, "older", false)]
    public void Read_TrustsARecord_OnlyWithItsKeysAndAllCopies(
        string restore, int persistentKeys, string otherCopy, bool isTrusted)
    {
        var info = InfoText.Parse($"db0:keys={persistentKeys + 5},expires=5");
        Dictionary<int, string> copies = new() { [0] = Document.Write(s_oneFile) };
        if (otherCopy != "flushed")
            copies[3] = Document.Write(otherCopy == "same" ? s_oneFile : s_empty);

        var record = RestoreProgress.Read(restore, info, copies);

        Assert.Equal(isTrusted ? 12 : null, record?.Files[2].Added);
    }

    [Theory]
    [InlineData("old", 7, true)]
    [InlineData("old", 8, false)]
    [InlineData("promoted", 0, true)]
    [InlineData("promoted", 7, false)]
    public void Read_AfterAnEviction_TrustsNoRecord(string runId, int evicted, bool isTrusted)
    {
        var text = Document.Write(s_oneFile.For(InfoText.Parse("run_id:old\nevicted_keys:7")));
        var info = InfoText.Parse($"run_id:{runId}\nevicted_keys:{evicted}\ndb0:keys=20,expires=1");

        var record = RestoreProgress.Read(Restore, info, new Dictionary<int, string> { [0] = text, [3] = text });

        Assert.Equal(isTrusted, record is not null);
    }

    [Fact]
    public void Agree_KeepsTheFilesThatAllMastersHave()
    {
        var twoFiles = s_oneFile.With(1, new());

        Assert.All(RestoreProgress.Agree(Restore, [twoFiles, s_oneFile]), one => Assert.Equal([2], one.Files.Keys));
        Assert.All(RestoreProgress.Agree(Restore, [twoFiles, null]), one => Assert.Empty(one.Files));
    }
}

using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestoreVerdictTests
{
    private static readonly RestoreRequest s_partial = new() { Scope = new() { Shards = [0] } };

    [Fact]
    public void Evictions_AreOnlyAllowedOnARefilledMaster()
    {
        var refilled = Filled(keys: 95, evicted: 5) with { WasAsFull = true };

        Assert.Null(Verdict(s_partial, refilled, Filled()).Failure());
        Assert.Contains("evicted 1 key", Verdict(s_partial, refilled, Filled(evicted: 1)).Failure()!.Text);
    }

    [Fact]
    public void Flush_FailsTheRestore_WhoeverHasEvictedKeys()
    {
        var evicting = Filled(keys: 95, evicted: 5) with { WasAsFull = true, HasLostRecord = true };
        var emptied = Filled(keys: 0) with { HasLostRecord = true };

        Assert.Null(Verdict(s_partial, evicting).Failure());
        Assert.Contains("was emptied", Verdict(s_partial, evicting, emptied).Failure()!.Text);
        Assert.Contains("was emptied", Verdict(s_partial, evicting with { HasFlushed = true }).Failure()!.Text);
    }

    [Fact]
    public void Flush_OfAnotherDatabase_DoesNotMatter() =>
        Assert.Null(Verdict(s_partial, Filled() with { HasFlushed = true }).Failure());

    [Fact]
    public void MissingKeys_AreNotHiddenByAnotherMaster_AndOnlyFailAWholeRestore()
    {
        FilledMaster[] masters = [Filled(keys: 97), Filled(keys: 200)];

        Assert.Contains("lack 3 keys", Verdict(new(), masters).Failure()!.Text);
        Assert.Null(Verdict(s_partial, masters).Failure());
        Assert.Equal(
            ["restored 200 keys from here", "clients have deleted at least 3 of them since, or have set a TTL"],
            Verdict(s_partial, masters).Summarize("here"));
    }

    [Theory]
    [InlineData(0, "", false, false)]
    [InlineData(1, "", false, true)]
    [InlineData(1, "another", false, true)]
    [InlineData(1, "mine", false, false)]
    [InlineData(1, "", true, false)]
    public void MastersWithKeys_NeedTheMarkerOrAScope(int keys, string marker, bool isPartial, bool isRefused)
    {
        var settings = Settings(isPartial ? s_partial : new());

        var refusal = RestoreVerdict.RefuseKeys(settings, [Reading(keys, 0) with { Restore = marker }], "mine");

        Assert.Equal(isRefused, refusal is not null);
    }

    [Fact]
    public void VersionsOfALibrary_StopARestore_UnlessAllMastersHaveIt()
    {
        (string, string)[] libraries = [("same", "1"), ("same", "1"), ("mine", "1"), ("mine", "2")];

        Assert.Contains("library mine", Assert.Single(LibraryVersions.Check("here", libraries, [])).Text);
        Assert.Empty(LibraryVersions.Check("here", libraries, ["mine"]));
    }

    [Theory]
    [InlineData(new[] { 1 }, "from shard 1 to shard 2 .* restore shard 2 too")]
    [InlineData(new[] { 0, 1 }, "from shards 0, 1 to shard 2 ")]
    [InlineData(new[] { 1, 2 }, "^$")]
    [InlineData(new[] { 2 }, "^$")]
    [InlineData(new int[0], "^$")]
    public void SlotsHaveMovedSinceTheBackup_TheirNewShardIsNamed_UnlessItIsFilled(int[] shards, string expected)
    {
        BackupFile[] files = [FileOf("a", "0-8191"), FileOf("b", "8192-16383")];
        ServerReading[] masters = [Master("a", "0-5460"), Master("b", "10923-16383"), Master("c", "5461-10922")];
        var settings = Settings(new() { Scope = new() { Shards = shards } }) with
        {
            Servers = [.. masters.Select(master => master.Server)],
        };

        var clauses = new RestoreVerdict(settings, new(settings, "id", []), []).SummarizeMovedSlots(files, masters);

        Assert.Matches(expected, string.Concat(clauses));

        static BackupFile FileOf(string shard, string slots) => new(shard, 1, "", 1) { Shard = shard, Slots = slots };

        static ServerReading Master(string shard, string slots) => new(new(shard, shard, 1), "")
        {
            Node = ClusterNodesText.ParseLine(
                $"{new string('a', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected {slots}"),
        };
    }

    private static ServerReading Reading(int keys, int evicted) =>
        new(new("a", "a", 1), $"evicted_keys:{evicted}\ndb0:keys={keys},expires=0");

    private static FilledMaster Filled(int keys = 100, int evicted = 0) =>
        new(Reading(0, 0), Reading(keys, evicted), [new() { Added = 100, Persistent = 100 }]);

    private static BackupSettings Settings(RestoreRequest request) =>
        new("shop/cache", BackupTopology.Standalone, [new("a", "a", 1)], "redis:8", "folder", new(Last: 1))
        {
            Restore = request,
        };

    private static RestoreVerdict Verdict(RestoreRequest request, params FilledMaster[] masters) =>
        new(Settings(request), new(Settings(request), "id", []), masters);
}

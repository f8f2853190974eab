using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>The cases that real servers can show without a memory limit are in Redis.Tests.</summary>
public sealed class LoadFailureTests
{
    private const string Prefix = "7:S 05 Jan 2027 12:00:00.000 # ";

    [Theory]
    [InlineData("Error condition on socket for SYNC: Connection refused", null, LoadFault.Memory)]
    [InlineData("Out Of Memory allocating 9 bytes!|Guru Meditation: Redis aborting", null, LoadFault.Memory)]
    [InlineData("Redis 8.2.1 crashed by signal: 11, si_code: 1", null, LoadFault.Corrupt)]
    [InlineData("Failed loading library, Engine 'js' not found|Short read or OOM loading DB", "ERR", LoadFault.Module)]
    [InlineData("Something new", "ERR", LoadFault.Unknown)]
    public void Explain_LogAndReply_GiveTheFault(string log, string? reply, LoadFault expected) =>
        Assert.Equal(expected, LoadFailure.Explain([.. log.Split('|').Select(line => Prefix + line)], reply).Fault);

    [Fact]
    public void ToDiagnostic_ServerWasKilled_NamesTheSettingAndTheMemoryOfTheWriter()
    {
        var head = new SnapshotHead("REDIS0012", new Dictionary<string, string> { ["used-mem"] = "3221225472" }, false);

        var finding = LoadFailure.Explain([], reply: null).ToDiagnostic("dump.rdb", head);

        Assert.Matches("^RI7023 dump.rdb: .* used 3.* GiB.* restore.serverMemory", $"{finding}");
    }
}

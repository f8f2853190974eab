using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class TestFailureTests
{
    private const string ShortRead = "Short read or OOM loading DB. Unrecoverable error, aborting now.";

    [Theory]
    [InlineData("8.6.3", ShortRead, true)]
    [InlineData("8.8.0", "Internal error in RDB reading offset 0 -> Hash listpack integrity check failed.", true)]
    [InlineData("8.6.3", "DB saved on disk", false)]
    [InlineData("8.6.3", "Out Of Memory allocating 1048576 bytes!", false)]
    [InlineData("8.6.3", "Redis 8.6.3 crashed by signal: 11", false)]
    [InlineData("8.6.3", "Internal error in RDB reading offset 0 -> the responsible module is not able to load", false)]
    [InlineData("8.0.6", ShortRead, false)]
    [InlineData("valkey 9.1.0", ShortRead, false)]
    public void FileDoesNotLoad_IsOnlyRecordedIfNothingButDamageExplainsIt(string server, string line, bool isRecorded)
    {
        var file = new BackupFile("a.rdb", 1, "", 1) { Server = "redis 8.6.3" };
        var load = LoadFailure.Explain([$"7:S 31 Dec 2026 04:32:18.090 # {line}"], reply: null);
        var finding = load.ProofOfDamage(file, ServerVersion.Parse(server)) ?? AgentErrors.FileDoesNotLoad.At("a.rdb");

        var failure = new TestFailure("folder", "id", [finding]);

        Assert.Equal(isRecorded, failure.Damage is not null);
        Assert.Equal(isRecorded ? "RI7005" : "RI7077", failure.Report()[^1].Code);
        Assert.DoesNotContain("restore.serverImage", $"{failure.Report()[0]}");
    }
}

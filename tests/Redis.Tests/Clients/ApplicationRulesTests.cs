using Redis.Tests.Agents;
using Redis.Tests.Servers;
using RedisInfra.Components;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Clients;

/// <summary>What a user without declared rules may do, as each server's own ACL code sees it.</summary>
public sealed class ApplicationRulesTests
{
    private static readonly string[] s_allowed =
    [
        "MULTI", "EXEC", "WATCH k", "SET k v", "BRPOP k 0", "XREADGROUP GROUP g c STREAMS k >", "PUBLISH c m",
        "PSUBSCRIBE *", "SSUBSCRIBE c", "EVAL s 0", "EVALSHA s 0", "SCRIPT LOAD s", "FCALL f 0", "HELLO 3", "INFO",
        "ROLE", "KEYS *", "COMMAND", "CLIENT SETNAME n", "CLIENT ID", "CLIENT TRACKING on", "CLUSTER SLOTS",
        "CLUSTER SHARDS", "CLUSTER NODES", "CLUSTER INFO", "READONLY", "SELECT 1", "WAIT 1 1",
    ];

    private static readonly string[] s_denied =
    [
        "FLUSHALL", "FLUSHDB", "SWAPDB 0 1", "CONFIG GET *", "CONFIG SET a b", "FUNCTION LOAD f", "FUNCTION DELETE f",
        "FUNCTION FLUSH", "FUNCTION RESTORE f", "ACL SETUSER u", "CLIENT PAUSE 1", "CLIENT KILL ID 1", "SHUTDOWN",
        "REPLICAOF NO ONE", "CLUSTER RESET", "CLUSTER FAILOVER", "SYNC", "MONITOR", "SCRIPT DEBUG SYNC",
    ];

    [NewerServersTheory]
    [InlineData(null)]
    [InlineData("8.6")]
    [InlineData("valkey")]
    public async Task Default_AllowsWhatLibrariesSend_AndNoAdministration(string? version)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var pod = new LocalPod(version);
        pod.Mount(UserLines.Format("app", ServerUsers.ApplicationRules, "secret"));
        await pod.StartAsync(RedisPersistence.Rdb(), deadline.Token);
        string[] commands = [.. s_allowed, .. s_denied];

        var verdicts = await pod.SendAsync(
            deadline.Token,
            [.. commands.Select(command => RespCommand.Create(["ACL", "DRYRUN", "app", .. command.Split(' ')]))]);

        Assert.DoesNotContain(verdicts, verdict => verdict.IsError);
        Assert.Equal(s_denied, commands.Where((_, index) => verdicts[index].Text != "OK"));
    }
}

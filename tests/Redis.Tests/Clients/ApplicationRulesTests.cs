using Redis.Tests.Harness;
using RedisInfra.Cli.Common;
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
        "CLUSTER SHARDS", "CLUSTER NODES", "CLUSTER INFO", "READONLY", "SELECT 1", "WAIT 1 1", "FLUSHDB",
        "CLIENT LIST",
    ];

    private static readonly string[] s_denied =
    [
        "FLUSHALL", "SWAPDB 0 1", "CONFIG GET *", "CONFIG SET a b", "FUNCTION LOAD f", "FUNCTION DELETE f",
        "FUNCTION FLUSH", "FUNCTION RESTORE f", "ACL SETUSER u", "CLIENT PAUSE 1", "CLIENT KILL ID 1", "SHUTDOWN",
        "REPLICAOF NO ONE", "CLUSTER RESET", "CLUSTER FAILOVER", "SYNC", "MONITOR", "SCRIPT DEBUG SYNC",
    ];

    [PinnedServersTheory]
    [InlineData(null)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task Default_AllowsWhatLibrariesSend_AndNoAdministration(string? version)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var pod = new LocalPod(version);
        pod.Mount(UserLines.Format("app", AclUser.ApplicationRules, "secret"));
        await pod.StartAsync(RedisPersistence.Rdb(), deadline.Token);
        string[] commands = [.. s_allowed, .. s_denied];

        var verdicts = await pod.SendAsync(
            deadline.Token,
            [.. commands.Select(command => RespCommand.Create(["ACL", "DRYRUN", "app", .. command.Split(' ')]))]);

        Assert.DoesNotContain(verdicts, verdict => verdict.IsError);
        Assert.Equal(s_denied, commands.Where((_, index) => verdicts[index].Text != "OK"));
    }

    /// <summary>
    /// The rules allow whatever a server doesn't count as dangerous, so a new version must be looked at. AclTableTests
    /// shows its new commands. UPDATE_SNAPSHOTS=1 writes the files.
    /// </summary>
    [PinnedServersTheory]
    [InlineData(TestServers.Redis88, "redis")]
    [InlineData(TestServers.Valkey91, "valkey")]
    public async Task Default_DeniesTheKnownCommands(string version, string engine)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var pod = new LocalPod(version);
        pod.Mount(UserLines.Format("app", AclUser.ApplicationRules, "secret"));
        await pod.StartAsync(RedisPersistence.Rdb(), deadline.Token);
        var names = (await pod.SendAsync(deadline.Token, RespCommand.Create("COMMAND", "LIST")))[0].Items
            .Select(name => name.Text).Order(StringComparer.Ordinal).ToList();
        var infos = (await pod.SendAsync(deadline.Token, RespCommand.Create(["COMMAND", "INFO", .. names])))[0].Items;
        // A container such as CONFIG only exists through its subcommands.
        var commands = names.Zip(infos, (name, info) => (Name: name, Arity: (int)Math.Abs(info.Items[1].Integer)))
            .Where(command => !names.Exists(other => other.StartsWith($"{command.Name}|", StringComparison.Ordinal)))
            .ToList();

        var verdicts = await pod.SendAsync(deadline.Token, [.. commands.Select(DryRun)]);

        Assert.DoesNotContain(verdicts, verdict => verdict.IsError);
        var denied = commands.Where((_, index) => verdicts[index].Text != "OK").Select(command => command.Name);
        var file = Path.Combine(Repository.Root, "tests/Redis.Tests/Clients", $"denied-by-{engine}.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") == "1")
            await File.WriteAllLinesAsync(file, denied, deadline.Token);
        Assert.Equal(await File.ReadAllLinesAsync(file, deadline.Token), denied);

        static RespCommand DryRun((string Name, int Arity) command)
        {
            var words = command.Name.Split('|').Concat(Enumerable.Repeat("0", command.Arity)).Take(command.Arity);
            return RespCommand.Create(["ACL", "DRYRUN", "app", .. words]);
        }
    }
}

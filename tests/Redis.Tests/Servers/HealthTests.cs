using System.Diagnostics;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Pods;

namespace Redis.Tests.Servers;

/// <summary>What an agent reports about a real server.</summary>
public sealed class HealthTests : AgentTest
{
    [Fact]
    [Trait("Category", "Default")]
    public async Task CheckHealth_HealthyServer_HasNoError_AndWritesNothing()
    {
        await StartAsync();

        var health = await CheckAsync();

        Assert.Contains("role:master", health.Info);
        Assert.True(health is { ClientError: null, WriteError: null }, $"{health}");
        Assert.True(health.Disk is { TotalBytes: > 0, FreeBytes: > 0 });
        Assert.Contains("rdb_changes_since_last_save:0", await AskAsync("INFO", "persistence"));
    }

    [Fact]
    [Trait("Category", "Default")]
    public async Task CheckHealth_WithDriftAndARelay_NeedsOneConnection_WhichEndsWithTheServers()
    {
        await StartAsync();
        await AskAsync("CONFIG", "SET", "slowlog-max-len", "7");
        var call = new AgentCall.CheckHealth { FindsDrift = true, RelayPort = PodLayout.ServerPort };
        await using var stream = await Pod.ConnectAsync(PodLayout.CallPort, Deadline);

        var reply = await PodAgent.SendAsync(stream, new(AccessFiles.PasswordOf(SystemUser.Admin), call), Deadline);
        await stream.WriteAsync("\0PING\r\nQUIT\r\n"u8.ToArray(), Deadline);
        using var answers = new StreamReader(stream);

        Assert.Contains("role:master", reply.Health!.Info);
        Assert.Contains("slowlog-max-len", $"{Assert.Single(reply.Drift!)}");
        Assert.Matches("^-NOAUTH .*\r\n\\+OK\r\n$", await answers.ReadToEndAsync(Deadline));
    }

    [Theory]
    [InlineData("maxmemory", "1", "OOM")]
    [InlineData("min-replicas-to-write", "99", "NOREPLICAS")]
    public async Task CheckHealth_MasterRefusesWrites_HasItsError(string setting, string value, string code)
    {
        await StartAsync();
        await AskAsync("CONFIG", "SET", setting, value);

        var health = await CheckAsync();

        Assert.StartsWith(code, health.WriteError);
        Assert.Null(health.ClientError);
    }

    [Fact]
    public async Task CheckHealth_TooManyClients_HasTheErrorAndInfo()
    {
        await StartAsync();
        await AskAsync("CONFIG", "SET", "maxclients", "1");

        var health = await CheckAsync();

        Assert.Equal("ERR max number of clients reached", health.ClientError);
        Assert.Contains("maxclients:1", health.Info);
    }

    [Fact]
    public async Task CheckHealth_WritesArePaused_SaysSo()
    {
        await StartAsync();
        await AskAsync("CLIENT", "PAUSE", "10000", "WRITE");

        Assert.True(await CheckAsync() is { ClientError: null, WriteError: not null, Info: not "" });
    }

    [Fact]
    public async Task CheckHealth_StandaloneServerWasMadeAReplica_RefusesWrites()
    {
        await StartAsync();
        await AskAsync("REPLICAOF", "127.0.0.1", "1");

        Assert.Contains("replica of 127.0.0.1", (await CheckAsync()).WriteError);
    }

    [Fact]
    public async Task CheckHealth_AofWasDeleted_HasLostItsFiles()
    {
        await StartAsync();
        await AskAsync("SET", "key", "1");
        Assert.False((await CheckAsync()).HasLostFiles);

        Directory.Delete(Pod.PathOf("/data/appendonlydir"), recursive: true);

        Assert.True((await CheckAsync()).HasLostFiles);
    }

    [Fact]
    public async Task CheckHealth_AfterABackup_ReportsNoFullSync()
    {
        await StartAsync();
        await AskAsync("CONFIG", "SET", "repl-diskless-sync-delay", "0");
        await RedisCli.RunAsync(
            Deadline,
            ["-h", Pod.Address, "--pass", LocalPod.Password, "--no-auth-warning", "--rdb", Pod.PathOf("/copy.rdb")]);

        var health = await CheckAsync();

        Assert.Equal(0, health.RecentFullSyncs);
    }

    /// <summary>As with a long KEYS.</summary>
    [Fact]
    public async Task CheckHealth_ServerIsBlocked_AnswersInTime_AndTheServerIsNotKilled()
    {
        await StartAsync();
        await AskAsync("SET", "key", "1");
        var sleeping = AskAsync("DEBUG", "SLEEP", "15");
        await Pod.UntilReadyAsync(false, Deadline);

        var watch = Stopwatch.StartNew();
        var health = await CheckAsync();

        Assert.True(watch.Elapsed < TimeSpan.FromSeconds(4), $"{watch.Elapsed}");
        Assert.True(health is { Info: "", ClientError: "it doesn't answer in time" }, $"{health}");
        Assert.Equal(200, (await Pod.GetAsync(PodLayout.LivePath, Deadline)).Status);
        Assert.Equal("OK", await sleeping);
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal("1", await AskAsync("GET", "key"));
        Assert.DoesNotContain("\"kill\"", Pod.Log);
    }

    private async Task<HealthReport> CheckAsync()
    {
        var reply = await CallAsync(new AgentCall.CheckHealth());
        Assert.Equal(AgentOutcome.Done, reply.Outcome);
        Assert.NotNull(reply.Status);
        return reply.Health!;
    }
}

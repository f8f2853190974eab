using Redis.Tests.Backups;
using Redis.Tests.Harness;
using RedisInfra.Admin.Takeover;
using RedisInfra.Bench.Takeover;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Takeover;

/// <summary>A rollback ends with the source as it was before the switch, or leaves the target as it is.</summary>
public sealed class RollbackTests : TakeoverFixture
{
    private const string Valkey = TestServers.Valkey91;

    [Fact]
    [Trait("Category", "Default")]
    public async Task OldServersRestartWithOtherRolesAndSettings_TheyGetTheEarlierOnesBack()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        await old.SendAsync(0, "CONFIG SET min-replicas-max-lag 5 notify-keyspace-events Ex");
        await old.SendAsync(0, "ACL SETUSER shop on >secret ~* +get (~a +set)");
        var settings = await SettingsAsync(old);
        await scene.Run.RunAsync(Token);
        await RestartAsync(old);
        await ReconnectedAsync(old, "REPLICAOF NO ONE", 1);

        await scene.Rollback.RunAsync(Token);

        Assert.Equal(settings, await SettingsAsync(old));
        Assert.Equal("OK", (await ReconnectedAsync(old, "AUTH shop secret")).Text);
        Assert.Equal(("", "READONLY"), (await WriteAsync(old), await WriteAsync(old, 1)));
        Assert.Equal(("NOREPLICAS", false), (await WriteAsync(desired), scene.Site.IsSwitched));
        Assert.StartsWith("RI8037", await scene.RefusalAsync());
    }

    [PinnedServersTheory]
    [InlineData(TestServers.System, true)]
    [InlineData(TestServers.Redis88, false)]
    [InlineData(TestServers.Redis88, true)]
    [InlineData(Valkey, true)]
    public async Task OldCluster_ServesItsKeysAgain_AndItsReplicasHaveThem(string version, bool restarts)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 1, Token, version);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        var before = await DigestAsync(old);
        var keys = await old.CountKeysAsync();
        await scene.Run.RunAsync(Token);
        if (restarts)
            await RestartAsync(old);

        await scene.Rollback.RunAsync(Token);

        Assert.Equal(before, await DigestAsync(old));
        var keysOfReplicas = 0L;
        foreach (var replica in Enumerable.Range(old.Shards, old.Shards))
        {
            await old.UntilAsync(replica, info => info.Text("master_link_status") == "up");
            keysOfReplicas += InfoText.Parse((await ReconnectedAsync(old, "INFO", replica)).Text).KeyCount;
        }

        Assert.Equal(keys, keysOfReplicas);
    }

    [Fact]
    public async Task OldMasterHasLostItsKeys_TheTargetServesAgain()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        await scene.Run.RunAsync(Token);
        await old[0].LoseDiskAsync(Token);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => scene.Rollback.RunAsync(Token));

        Assert.Contains("had 1 key without an expiry time at the switch, and have 0 now", refusal.Message);
        Assert.Equal(("", "NOREPLICAS"), (await WriteAsync(desired), await WriteAsync(old)));
        Assert.Equal((TakeoverStage.Switched, true), (scene.Site.Record!.Stage, scene.Site.IsSwitched));
    }

    [Fact]
    public async Task RecordIsLost_IsRefused_AndTheTargetKeepsServing()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await scene.Run.RunAsync(Token);
        scene.Site.Record = null;

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => scene.Rollback.RunAsync(Token));

        Assert.StartsWith("RI5010", refusal.Message);
        Assert.Equal(("", "NOREPLICAS"), (await WriteAsync(desired), await WriteAsync(old)));
    }

    [Theory]
    [InlineData(TakeoverStage.Switched, "RI8034")]
    [InlineData(TakeoverStage.RestartingSource, "RI8036")]
    [InlineData(TakeoverStage.RollingBack, "RI8036")]
    public async Task TakeoverIsRemovedWhileOldPodsAreStopped_TheRecordStays(TakeoverStage stage, string code)
    {
        var request = new TakeoverRequest("shop");
        var pod = new PodInfo("old", new Dictionary<string, string>()) { IsStopped = true };
        var site = new LocalSite(request)
        {
            Source = new() { Directory = new("shop", [pod], []) },
            Record = new("old", stage, WriteFence.None, []) { Workloads = [new("Pod", "old")] },
        };
        var run = new TakeoverRun(site, request, TimeProvider.System);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => run.ForgetAsync(Token));

        Assert.StartsWith(code, refusal.Message);
        Assert.NotNull(site.Record);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task KilledHalfWay_NeverBothSidesAreWritable_AndTheNextRunLeavesOne(bool runsUp)
    {
        for (var (steps, isKilled) = (0, true); isKilled; steps += 3)
        {
            await using var old = await StartAsync(BackupTopology.Standalone);
            await using var desired = await StartAsync(BackupTopology.Standalone);
            using var scene = new TakeoverScene(old, desired, Token);
            await scene.Run.RunAsync(Token);

            isKilled = await scene.KillAsync(steps, rollsBack: true);
            Assert.NotEqual(("", ""), (await WriteAsync(old), await WriteAsync(desired)));
            var stays = runsUp && !scene.Site.Record!.IsSourceValidAgain;
            await (stays ? scene.Run.RunAsync(Token) : scene.Rollback.RunAsync(Token));

            var (valid, other) = stays ? (desired, old) : (old, desired);
            Assert.Equal(("", "NOREPLICAS"), (await WriteAsync(valid), await WriteAsync(other)));
            Assert.Equal(stays, scene.Site.IsSwitched);
        }
    }

    /// <summary>Stops all servers and starts them again, as a switch and its rollback do on Kubernetes.</summary>
    private async Task RestartAsync(BackedUpServers servers)
    {
        var all = Enumerable.Range(0, servers.Declared.Count).ToList();
        foreach (var server in all)
            await ReconnectedAsync(servers, "SAVE", server);
        all.ForEach(server => servers[server].Kill());
        all.ForEach(server => servers[server].Restart());
        await Task.WhenAll(all.Select(server => servers[server].WaitUntilListeningAsync(Token)));
    }
}

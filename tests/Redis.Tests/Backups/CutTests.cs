using Redis.Tests.Cluster.Migration;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Backups;

/// <summary>A backup has all shards as they were at one moment, or it fails.</summary>
public sealed class CutTests : BackupTest
{
    /// <summary>In a new cluster of three shards, each has one of them.</summary>
    private static readonly string[] s_counters = ["b", "c", "a"];

    [Fact]
    [Trait("Category", "Soak")]
    public Task Backup_TwentyTimesUnderLoad_KeepsTheOrderOfWritesOverAllShards() =>
        Backup_UnderLoad_KeepsTheOrderOfWritesOverAllShards(BackupTopology.Cluster, replicas: 1, backups: 20);

    [Theory]
    [InlineData(BackupTopology.Cluster, 1, 5)]
    [InlineData(BackupTopology.Twemproxy, 0, 5)]
    public async Task Backup_UnderLoad_KeepsTheOrderOfWritesOverAllShards(
        BackupTopology topology, int replicas, int backups)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, shards: 3, replicas, Token);
        await using var pod = new BackupPod(servers, Token);

        await WhileWritingAsync(servers, 3, async () =>
        {
            for (var i = 0; i < backups; i++)
                await pod.BackUpAsync();
        });

        Assert.Equal(backups, (await AssertOrderAsync(pod)).Distinct().Count());
        foreach (var master in Enumerable.Range(0, 3 * replicas))
            Assert.Equal(1, (await servers.InfoAsync(master)).Number("total_forks"));
    }

    [Fact]
    public async Task Backup_SlotIsOpen_FailsOrWaitsUntilItIsClosed()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, $"CLUSTER SETSLOT 7 MIGRATING {(await servers.SendAsync(1, "CLUSTER MYID")).Text}");

        await FailsAtOnceAsync(pod, $"slots move from or to 127.0.0.1:{servers[0].Port}");
        var agent = await pod.StartAsync(BackupLayout.RunCommand);
        await pod.UntilLoggedAsync("slots move");
        await servers.SendAsync(0, "CLUSTER SETSLOT 7 STABLE");
        await agent.WaitForExitAsync(Token);

        Assert.Equal(
            ["0-5460", "5461-10922", "10923-16383"], pod.ManifestOf(pod.Ids.Single()).Files.Select(file => file.Slots));
    }

    [PinnedServersTheory]
    [Trait("Category", "Soak")]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public Task Backup_FiveTimesWhileSlotsMove_HasEveryKeyAtItsOwner(string version) =>
        Backup_WhileSlotsMove_HasEveryKeyAtItsOwner_AndTheMoveLosesNone(version, times: 5);

    [PinnedServersTheory]
    [InlineData(TestServers.System, 1)]
    [InlineData(TestServers.Redis88, 1)]
    [InlineData(TestServers.Valkey91, 1)]
    public async Task Backup_WhileSlotsMove_HasEveryKeyAtItsOwner_AndTheMoveLosesNone(string version, int times)
    {
        await using var cluster =
            await MoveCluster.StartAsync(replicas: 1, version: version, extra: BackedUpServers.User);
        await using var pod = new BackupPod(new(cluster.Servers, BackupTopology.Cluster, version, Token), Token);
        await cluster.Keys.FillAsync(4000);

        var backups = BackUpAsync();
        while (!backups.IsCompleted)
        {
            await cluster.MoveAsync(cluster.Out);
            await cluster.MoveAsync(cluster.In);
        }

        await backups;
        await cluster.Keys.AssertAllAsync();
        await using var reader = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, version);
        Assert.NotEmpty(pod.Ids);
        foreach (var id in pod.Ids)
        {
            List<string> keys = [];
            foreach (var file in pod.ManifestOf(id).Files)
            {
                await reader.LoadAsync(pod.PathOf(id, file.Name));
                var slots = SlotSet.Parse(file.Slots!);
                keys.AddRange((await reader.SendAsync(0, "KEYS *")).Items.Select(key => key.Text)
                    .Where(key => slots.Contains(KeySlot.Compute(key))));
            }

            Assert.Equal(cluster.Keys.Names.Order(), keys.Order());
            await pod.PassesAsync(id);
        }

        async Task BackUpAsync()
        {
            for (var i = 0; i < times || pod.Ids is []; i++)
                Assert.True(await pod.RunAsync(BackupLayout.RunCommand) == 0 || pod.Log.Contains("RI7001"), pod.Log);
        }
    }

    [Fact]
    public async Task Backup_OfAPool_HasItsRing_AndFailsWhileKeysMoveOrAShardIsUnknown()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        var ring = RingFenceText.ReadLines("", ["   - a:1:1 shard-0", "   - b:1:1 shard-1"])!;
        await servers.SendAsync(0, ServerMarker.Fence.Write(RingFenceText.Format(new(1, false, ring, null))));

        await servers.SendAsync(1, ServerMarker.Move.Write("a\ncopying\nb"));
        await FailsAtOnceAsync(pod, "keys move to another ring");
        await servers.SendAsync(1, ServerMarker.Move.Delete);
        pod.Settings = pod.Settings with { Servers = [servers.Declared[0]] };
        await FailsAtOnceAsync(pod, "no master answers for shard-1");

        pod.Settings = pod.Settings with { Servers = servers.Declared };
        Assert.Equal(RingFenceText.Lines(ring), pod.ManifestOf(await pod.BackUpAsync()).Ring);
    }

    [Fact]
    public async Task Backup_MasterIsDead_FailsUntilAReplicaHasTakenOver()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        await using var pod = new BackupPod(servers, Token);

        servers[0].Kill();
        await FailsAtOnceAsync(pod, $"no master answers for shard-0; .*no connection to 127.0.0.1:{servers[0].Port}");
        await servers.SendAsync(1, "REPLICAOF NO ONE");

        await pod.PassesAsync(await pod.BackUpAsync());
    }

    [Fact]
    public async Task Backup_DuringFailovers_KeepsTheOrderOfWrites_OrFails()
    {
        await using var servers = await BackedUpServers.StartAsync(
            BackupTopology.Cluster, shards: 3, replicas: 1, Token);
        await using var pod = new BackupPod(servers, Token);
        var masters = new[] { 0, 1, 2 };

        var backups = BackUpAsync();
        var failovers = FailOverAsync();
        for (var shard = 0; !backups.IsCompleted;)
        {
            var reply = await servers.SendAsync(masters[shard], [RespCommand.Create("INCR", s_counters[shard])]);
            if (reply[0].ErrorCode == "MOVED")
                masters[shard] = Enumerable.Range(0, 6).Single(i => reply[0].Text.EndsWith($":{servers[i].Port}"));
            shard = (shard + (reply[0].IsError ? 0 : 1)) % 3;
        }

        await backups;
        Assert.InRange(await failovers, 2, int.MaxValue);
        Assert.NotEmpty(await AssertOrderAsync(pod));

        async Task BackUpAsync()
        {
            for (var i = 0; i < 8; i++)
                Assert.True(await pod.RunAsync(BackupLayout.RunCommand) == 0 || pod.Log.Contains("RI7001"), pod.Log);
        }

        async Task<int> FailOverAsync()
        {
            var count = 0;
            for (var server = 3; !backups.IsCompleted; server = (server + 1) % 6)
            {
                var port = $"{servers[server].Port}";
                count += await RedisCli.RunAsync(Token, "-p", port, "CLUSTER", "FAILOVER") is ['O', 'K', ..] ? 1 : 0;
                await Task.WhenAny(backups, Task.Delay(Random.Shared.Next(1500), Token));
            }

            return count;
        }
    }

    /// <summary>Keys are deleted all the time, so the snapshot has fewer keys than the master had before.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Backup_OfOneShard_PausesNoWrite_AndCanBeRestored(int replicas)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, replicas, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "DEBUG POPULATE 1000");
        await servers.SendAsync(replicas, "CONFIG SET repl-diskless-sync-delay 3");

        var backup = pod.BackUpAsync();
        await servers.UntilAsync(replicas, _ => pod.Log.Contains("the snapshot comes from"));
        for (var key = 0; !backup.IsCompleted && key < 900; key++)
        {
            await servers.SendAsync(0, $"DEL key:{key}");
            await Task.Delay(20, Token);
        }

        await pod.PassesAsync(await backup);
        Assert.DoesNotContain("client|pause", (await servers.SendAsync(0, "INFO commandstats")).Text);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Backup_SnapshotBeginsAfterThePause_Fails(int replicas)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Cluster, shards: 3, replicas, Token);
        await using var pod = new BackupPod(servers, Token);
        foreach (var server in Enumerable.Range(0, 3 * (replicas + 1)))
            await servers.SendAsync(server, "CONFIG SET repl-diskless-sync-delay 2");
        pod.Settings = pod.Settings with { Timeout = TimeSpan.FromSeconds(5) };

        await WhileWritingAsync(servers, 3, () => pod.FailsAsync(BackupLayout.RunCommand, "RI7001 "));

        Assert.Contains("began after the pause", pod.Log);
        Assert.Empty(Directory.GetFileSystemEntries(pod.Folder));
    }

    [Fact]
    public async Task Backup_DuringThePauseOfASwitchover_DoesNotEndIt()
    {
        await using var servers = await BackedUpServers.StartAsync(
            BackupTopology.Twemproxy, shards: 2, replicas: 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "CLIENT PAUSE 600000 WRITE");
        var write = RedisCli.RunAsync(Token, "-p", $"{servers[0].Port}", "SET", "a", "1");
        await servers.UntilAsync(0, info => info.Number("blocked_clients") == 1);

        await pod.PassesAsync(await pod.BackUpAsync());

        Assert.False(write.IsCompleted);
        await servers.SendAsync(0, "CLIENT UNPAUSE");
        await write;
    }

    [Fact]
    public async Task Backup_FromAMaster_IsNoReplicaForSentinels_AndBeginsAgainIfItBreaks()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "DEBUG POPULATE 1000");
        await servers.SendAsync(0, "CONFIG SET rdb-key-save-delay 10000");
        var agent = await pod.StartAsync(BackupLayout.RunCommand);
        await servers.UntilAsync(0, info => info.Number("rdb_bgsave_in_progress") == 1);

        var (port, config) = (FreePorts.Next(), $"{servers[0].Folder}/sentinel.conf");
        await File.WriteAllLinesAsync(
            config,
            ["bind 127.0.0.1", $"port {port}", "logfile log", $"sentinel monitor m 127.0.0.1 {servers[0].Port} 1"]);
        using var sentinel = RedisServer.Start(servers[0].Folder, port, config, "--sentinel");
        await sentinel.WaitUntilListeningAsync(Token);
        var id = (await servers.InfoAsync(0)).Text("run_id");
        while (!(await RedisCli.RunAsync(Token, "-p", $"{port}", "SENTINEL", "MASTER", "m")).Contains(id))
            await Task.Delay(10, Token);
        Assert.Equal("", (await RedisCli.RunAsync(Token, "-p", $"{port}", "SENTINEL", "REPLICAS", "m")).Trim());
        Assert.Empty((await servers.InfoAsync(0)).Replicas);

        await servers.SendAsync(0, "CONFIG SET rdb-key-save-delay 0");
        await servers.SendAsync(0, RespCommand.Create("CLIENT", "KILL", "TYPE", "replica"));
        await agent.WaitForExitAsync(Token);
        Assert.Contains("didn't arrive", pod.Log);
        await pod.PassesAsync(pod.Ids.Single());
    }

    private static async Task FailsAtOnceAsync(BackupPod pod, string reason)
    {
        var patient = pod.Settings;
        pod.Settings = patient with { Timeout = TimeSpan.Zero };
        await pod.FailsAsync(BackupLayout.RunCommand, $"RI7001 shop/orders: .*: {reason}");
        Assert.Empty(Directory.GetFileSystemEntries(pod.Folder));
        pod.Settings = patient;
    }

    /// <returns>The first counter in each backup.</returns>
    private async Task<List<long>> AssertOrderAsync(BackupPod pod)
    {
        await using var reader = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        List<long> firsts = [];
        foreach (var id in pod.Ids)
        {
            var counts = new long[3];
            foreach (var file in pod.ManifestOf(id).Files)
            {
                await reader.LoadAsync(pod.PathOf(id, file.Name));
                foreach (var (shard, key) in s_counters.Index())
                    counts[shard] += (await reader.SendAsync(0, $"INCRBY {key} 0")).Integer;
            }

            Assert.True(counts[0] >= counts[1] && counts[1] >= counts[2] && counts[2] >= counts[0] - 1, id);
            firsts.Add(counts[0]);
        }

        return firsts;
    }

    /// <summary>A client increments the counter of one shard after another.</summary>
    private static async Task WhileWritingAsync(BackedUpServers servers, int shards, Func<Task> act)
    {
        var acting = act();
        for (var shard = 0; !acting.IsCompleted; shard = (shard + 1) % shards)
            await servers.SendAsync(shard, $"INCR {s_counters[shard]}");
        await acting;
    }
}

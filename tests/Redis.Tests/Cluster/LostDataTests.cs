using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster;

/// <summary>Members of a Redis Cluster that lose their disks or their memory.</summary>
public sealed class LostDataTests
{
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Master_LosesItsDiskWithoutAWord_ItsReplicaTakesOverAndIsCopied(bool isPersistent, bool isExternal)
    {
        await using var pods = new ClusterPods(
            isPersistent ? RedisPersistence.Both() : RedisPersistence.None, isExternal);
        await pods.FillAsync();

        foreach (var pod in pods.All.Take(2))
        {
            await pods.LoseAsync(pod);
            await pods.StartAsync(pod);
            await pods.UntilReadyAsync(pod);
            await pods.HasAllAsync();
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Master_RestartsWithAnEmptyOrOldSnapshot_ItsReplicaTakesOverAndIsCopied(bool hasKeys)
    {
        await using var pods = new ClusterPods(RedisPersistence.Rdb());
        await pods.FillAsync();
        var (master, keys) = (pods.Of(0, 0), ClusterPods.Keys("b").ToList());
        Assert.Equal("OK", await pods.CliAsync(master, "FLUSHALL"));
        if (hasKeys)
        {
            Assert.Equal("OK", await pods.CliAsync(master, "SET", keys[0], "old"));
            Assert.Equal("OK", await pods.CliAsync(master, "SAVE"));
        }

        Assert.Equal("OK", await pods.CliAsync(master, ["MSET", .. keys.SelectMany(key => new[] { key, "1" })]));
        await pods.UntilAsync(async () => await pods.CliAsync(pods.Of(0, 1), "DBSIZE") == "100");

        await pods.StartAsync(master);
        await pods.UntilReadyAsync(master);

        await pods.HasAllAsync();
    }

    /// <summary>After a switchover, the new master's snapshot has an earlier history than its writes.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Master_EndsWhileItsReplicaRestarts_TheNewerSnapshotWins(bool hasTakenOver)
    {
        await using var pods = new ClusterPods(RedisPersistence.Rdb());
        await pods.FillAsync();
        var (master, replica) = hasTakenOver ? (pods.Of(0, 1), pods.Of(0, 0)) : (pods.Of(0, 0), pods.Of(0, 1));
        Assert.Equal("OK", await pods.CliAsync(master, "SAVE"));
        if (hasTakenOver)
            await pods.CliAsync(master, "CLUSTER", "FAILOVER");
        await pods.UntilAsync(() => pods.IsMasterAsync(master));
        Assert.Equal("OK", await pods.CliAsync(master, "SET", "{b}:late", "1"));
        await pods.UntilAsync(async () => await pods.CliAsync(replica, "DBSIZE") == "101");
        await pods.UntilReplicationIdIsNotedAsync(master);

        await replica.StopAsync(pods.Deadline);
        await master.KillAsync(pods.Deadline);
        await pods.StartAsync(replica, master);
        await pods.UntilReadyAsync(master, replica);

        Assert.Equal("101", await pods.CliAsync(master, "DBSIZE"));
    }

    /// <summary>Redis alone would need a minute. If all masters end, nobody can vote.</summary>
    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public async Task Master_ItsProcessEnds_ItsReplicaTakesOverAtOnce(bool isPersistent, int masters)
    {
        await using var pods = new ClusterPods(
            isPersistent ? RedisPersistence.Both() : RedisPersistence.None, nodeTimeout: 60);
        await pods.FillAsync();
        var shards = Enumerable.Range(0, masters).ToList();
        foreach (var shard in shards)
            await pods.UntilReplicationIdIsNotedAsync(pods.Of(shard, 0));
        var start = TimeProvider.System.GetTimestamp();

        shards.ForEach(shard => Signals.KillGroup(pods.Of(shard, 0).Server!));
        foreach (var shard in shards)
            await pods.UntilAsync(() => pods.IsMasterAsync(pods.Of(shard, 1)));

        var elapsed = TimeProvider.System.GetElapsedTime(start);
        Assert.True(elapsed <= TimeSpan.FromSeconds(15), $"The replicas took {elapsed}.\n{pods.LastLogs}");
        await pods.UntilReadyAsync(pods.All);
        await pods.HasAllAsync();
    }

    [Fact]
    public async Task Master_EndsWithWritesThatOnlyItsLogHas_StaysTheMaster()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always), nodeTimeout: 60);
        await pods.FillAsync();
        var master = pods.Of(0, 0);
        await pods.CliAsync(pods.Of(0, 1), "CONFIG", "SET", "masterauth", "wrong");
        await pods.CliAsync(master, "CLIENT", "KILL", "TYPE", "replica");
        Assert.Equal("OK", await pods.CliAsync(master, "SET", "{b}:late", "1"));

        Signals.KillGroup(master.Server!);
        await master.UntilReadyAsync(false, pods.Deadline);
        await pods.UntilReadyAsync(master);

        await pods.UntilAsync(async () => await pods.CliAsync(master, "GET", "{b}:late") == "1");
        Assert.True(await pods.IsMasterAsync(master));
    }

    [Fact]
    public async Task Replica_LosesItsDiskWhileItsMasterIsAway_DoesNotStart()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always));
        await pods.FillAsync();
        var (master, replica) = (pods.Of(0, 0), pods.Of(0, 1));

        await pods.LoseAsync(replica);
        await master.KillAsync(pods.Deadline);
        await pods.StartAsync(replica);
        await replica.UntilLoggedAsync($"this replica has no data. No answer from {master.Address}", pods.Deadline);
        Assert.False(await replica.IsReadyAsync(pods.Deadline));
        await pods.StartAsync(master);
        await pods.UntilReadyAsync(master, replica);

        await pods.HasAllAsync();
    }

    /// <summary>No member lists the former master as a replica yet.</summary>
    [Fact]
    public async Task Master_LosesItsDiskWhileTheFormerOneIsAway_WaitsForIt()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always));
        await pods.FillAsync();
        var (former, master) = (pods.Of(0, 0), pods.Of(0, 1));
        await former.KillAsync(pods.Deadline);
        await pods.UntilAsync(() => pods.IsMasterAsync(master));

        await pods.LoseAsync(master);
        await pods.StartAsync(master);
        await master.UntilLoggedAsync(former.Address, pods.Deadline);
        await pods.StartAsync(former);
        await pods.UntilReadyAsync(former, master);

        await pods.HasAllAsync();
    }

    [Fact]
    public async Task Member_DamagedFile_CopiesTheData_UnlessNoOtherHasIt()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always));
        await pods.FillAsync();

        foreach (var pod in new[] { pods.Of(0, 0), pods.Of(1, 1) })
        {
            await pod.KillAsync(pods.Deadline);
            ClusterPods.Damage(pod);
            await pods.StartAsync(pod);
            await pods.UntilReadyAsync(pod);
            await pods.HasAllAsync();
            Assert.Equal("100", await pods.CliAsync(pod, "DBSIZE"));
        }

        var both = pods.All.Skip(4).ToList();
        await Task.WhenAll(both.Select(pod => pod.KillAsync(pods.Deadline)));
        both.ForEach(ClusterPods.Damage);
        await pods.StartAsync(both);
        await Task.WhenAll(both.Select(pod => pod.UntilLoggedAsync("redisinfra repair data", pods.Deadline)));
        Assert.All(both, pod => Assert.Empty(Directory.GetDirectories(pod.Store, "damaged-*")));
    }

    [Fact]
    public async Task Repair_OfAMasterWhoseReplicaHasData_IsRefused()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always), nodeTimeout: 60);
        await pods.FillAsync();
        var master = pods.Of(0, 0);
        await master.KillAsync(pods.Deadline);
        ClusterPods.Damage(master);
        await pods.StartAsync(master);
        await master.UntilLoggedAsync("redisinfra repair data", pods.Deadline);

        var reply = await master.CallAsync(new AgentCall.Repair(Discard: false), pods.Deadline);
        Assert.Contains($"{pods.Of(0, 1).Address} has data, too", reply.Message);
        await master.CallAsync(new AgentCall.Repair(Discard: true), pods.Deadline);

        await pods.UntilReadyAsync(master);
        await pods.HasAllAsync();
    }

    [Fact]
    public async Task Repair_OfAMasterWhoseReplicaLacksMore_KeepsTheMastersKeys()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always), nodeTimeout: 60);
        await pods.FillAsync();
        var (master, replica) = (pods.Of(0, 0), pods.Of(0, 1));
        await DamagedLead.ArrangeAsync(master, [replica], pods.Deadline);
        await pods.StartAsync(master);

        await DamagedLead.RepairAsync(master, pods.Deadline);

        await pods.UntilReadyAsync(master, replica);
        await pods.HasAllAsync();
        Assert.Equal("kept", await pods.CliAsync(master, "GET", DamagedLead.Key));
    }

    /// <summary>Its keys are lost. Its slots aren't, and the others' keys neither.</summary>
    [Fact]
    public async Task Shard_LosesAllItsDisks_ServesItsSlotsAgain()
    {
        await using var pods = new ClusterPods(RedisPersistence.Both());
        await pods.FillAsync();
        var shard = pods.All.Take(2..4).ToList();

        await pods.LoseAsync(shard);
        await pods.StartAsync(shard);
        await pods.UntilReadyAsync(shard);
        await pods.FormAsync();

        Assert.Equal("OK", await pods.CliAsync(pods.Of(0, 0), "SET", "c", "1"));
        Assert.Equal("100", await pods.CountKeysAsync(shard: 0));
        Assert.Equal("0", await pods.CountKeysAsync(shard: 1));
        Assert.Equal("100", await pods.CountKeysAsync(shard: 2));
    }

    /// <summary>Nobody is left who could know anybody, and <c>up</c> forms a cluster of them.</summary>
    [Fact]
    public async Task AllPods_LoseTheirDisks_AreReadyToBeFormedAgain()
    {
        await using var pods = new ClusterPods(RedisPersistence.None);
        await pods.FillAsync();

        await pods.LoseAsync(pods.All);
        await pods.StartAsync(pods.All);
        await pods.UntilReadyAsync(pods.All);

        Assert.False((await pods.FormAsync()).IsAdopted);
    }

    /// <summary>Nobody can tell whether the shard has data while one of its members is unreachable.</summary>
    [Fact]
    public async Task NewMember_IsNotReadyBeforeItsShardHasAnswered()
    {
        await using var pods = new ClusterPods(RedisPersistence.None);
        var (first, second) = (pods.Of(0, 0), pods.Of(0, 1));

        await pods.StartAsync(first);
        await first.UntilLoggedAsync($"No answer from {second.Address}", pods.Deadline);

        Assert.False(await first.IsReadyAsync(pods.Deadline));
        await pods.StartAsync(second);
        await pods.UntilReadyAsync(first, second);
    }

    [Fact]
    public async Task Member_InATestPod_IsReadyWithoutOthers()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var pod = new LocalPod { Kind = ServerKind.TestPod };

        await pod.CreateAsync(ClusterPods.Config(pod, new(), RedisClusterDefaults.NodeTimeout), deadline.Token);

        await pod.UntilReadyAsync(true, deadline.Token);
    }
}

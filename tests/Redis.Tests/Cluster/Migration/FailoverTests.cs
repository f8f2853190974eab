using System.Collections.Concurrent;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Bench.Workload;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster.Migration;

/// <summary>Hazard 7: a replica that takes over knows of no open slot (redis #6339).</summary>
public sealed class FailoverTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RunAsync_AFailoverInTheMiddle_LosesNothing(bool isSource)
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1);
        await cluster.Keys.FillAsync(3000);
        await using var load = await cluster.StartLoadAsync(ratePerSecond: 300);
        var nodes = cluster.Watch();
        var migrates = 0;
        var failovers = 0;
        var hasMovedClientKey = new ConcurrentDictionary<Member, bool>();
        nodes.Before = async batch =>
        {
            foreach (var opening in batch.Where(sent => sent.IsSetSlot("MIGRATING")))
                hasMovedClientKey[opening.Member] = false;
            if (batch.FirstOrDefault(sent => sent.Is("MIGRATE")) is not { } migrate)
                return;

            // The successor of a source answers that the moved keys of its open slots don't exist, which nothing can
            // prevent (docs/data-loss.md). So a source only fails over while no client uses such a key.
            var isSafe = !isSource || !hasMovedClientKey.GetValueOrDefault(migrate.Member);
            if (Interlocked.Increment(ref migrates) >= 5 && isSafe && Interlocked.Exchange(ref failovers, 1) == 0)
                await FailOverAsync(cluster, isSource ? migrate.Member : cluster.Master(3));
            if (batch.SelectMany(sent => sent.Words).Any(word => word.Contains(new WorkloadOptions().Prefix)))
                hasMovedClientKey[migrate.Member] = true;
        };

        // If another source gives a slot to the old destination in that moment, both of its nodes are masters with the
        // same keys. Then a person must decide (RI3211), or copies of keys are left.
        var sources = isSource ? new MoveOptions().MaxSources : 1;
        await cluster.MoveAsync(cluster.Out, new MoveOptions { MaxSources = sources }, nodes);

        Assert.True(migrates > 5);
        Assert.Equal(1, failovers);
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
        var report = await load.StopAsync(cluster.Token);
        Assert.Equal((0, 0, 0), (report.Lost, report.Stale, report.ExpiriesLost));
    }

    /// <summary>While the run waits for all masters to name the new owner, that one becomes a replica.</summary>
    [Fact]
    public async Task RunAsync_TheNewOwnerIsFailedOverBeforeAllAgree_Continues()
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1);
        await cluster.Keys.FillAsync(1000);
        var nodes = cluster.Watch();
        var told = 0;
        nodes.After = async (batch, replies) =>
        {
            // Both ends get this command for each window: the 4th reply is the last one of the second window.
            if (batch.Any(sent => sent.IsSetSlot("NODE")) && ++told == 4)
                await FailOverAsync(cluster, cluster.Master(3));
            return replies;
        };

        await cluster.MoveAsync(cluster.Some, new MoveOptions { MaxSources = 1 }, nodes);

        Assert.True(told > 4);
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>
    /// Nobody elects the replica of a master without slots. It comes back without its data, as a pod without a volume
    /// does: the keys are where they were copied to.
    /// </summary>
    [Fact]
    public async Task RunAsync_ADestinationThatOwnedNothingDies_ItsReplicaTakesOver()
    {
        // For the server that comes back. With less than the others have a stall would be a failover, which takes along
        // what its master hadn't sent on.
        await using var cluster = await MoveCluster.StartAsync(replicas: 1, extra: ["--cluster-node-timeout", "5000"]);
        await cluster.Keys.FillAsync(3000);
        var nodes = cluster.Watch();
        var opened = 0;
        var isDead = false;
        nodes.After = async (batch, replies) =>
        {
            var importing = batch.Count(sent => sent.IsSetSlot("IMPORTING"));
            if (importing > 0)
                opened = importing;
            if (isDead || opened < 2 || !batch.Any(sent => sent.Is("MIGRATE")))
                return replies;
            isDead = true;
            await ReplaceAsync(cluster, cluster.Master(3));
            return replies;
        };

        await cluster.MoveAsync(cluster.Out, new MoveOptions { MaxSources = 1 }, nodes);

        Assert.True(isDead);
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>Hazard 19: nothing moves to a master whose replica hangs.</summary>
    [Fact]
    public async Task RunAsync_TheDestinationsReplicaHangs_MovesNoFurtherWindow()
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1);
        await cluster.Keys.FillAsync(3000);
        var replica = cluster.Servers.Of(cluster.Members.Single(member => member is { Shard: 3, Index: 1 }));
        var nodes = cluster.Watch();
        var windows = 0;
        nodes.Before = batch =>
        {
            if (batch.Any(sent => sent.IsSetSlot("IMPORTING")) && ++windows == 2)
                replica.Suspend();
            return Task.CompletedTask;
        };
        var options = new MoveOptions { MaxSources = 1, StallTimeout = TimeSpan.FromSeconds(4) };

        await Assert.ThrowsAsync<MoveStoppedException>(() => cluster.MoveAsync(cluster.Out, options, nodes));

        Assert.Equal(2, windows);
        replica.Continue();
        await cluster.MoveAsync(cluster.Out);
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>Hazard 19: the replica can't log in again, and then takes over without the moved keys.</summary>
    [Fact]
    public async Task RunAsync_TheDestinationDiesAheadOfItsReplica_ReportsTheLoss()
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1, extra: ["--cluster-node-timeout", "5000"]);
        await cluster.Keys.FillAsync(3000);
        var replica = cluster.Members.Single(member => member is { Shard: 3, Index: 1 });
        var nodes = cluster.Watch();
        var windows = 0;
        nodes.Before = async batch =>
        {
            if (batch.Any(sent => sent.IsSetSlot("IMPORTING")) && ++windows == 2)
            {
                await cluster.SendAsync(replica, "CONFIG", "SET", "masterauth", "wrong");
                await cluster.SendAsync(replica, "CLIENT", "KILL", "TYPE", "master");
            }
            else if (windows == 2 && batch.Any(sent => sent.Member == replica))
            {
                windows++;
                await ReplaceAsync(cluster, cluster.Master(3), isCopied: false);
            }
        };

        var stopped = await Assert.ThrowsAsync<MoveStoppedException>(
            () => cluster.MoveAsync(cluster.Out, new MoveOptions { MaxSources = 1 }, nodes));

        Assert.Matches(@"RI3257 slots [-\d]+: .* had \d+ keys, and have 0 now",
            stopped.Message);
    }

    /// <summary>kill -9; it comes back empty when its replica is the master.</summary>
    private static async Task ReplaceAsync(MoveCluster cluster, Member master, bool isCopied = true)
    {
        var server = cluster.Servers.Of(master);
        var replica = cluster.Members.Single(member => member.Shard == master.Shard && member.Index == 1);
        // What a master hasn't sent on yet is gone with it, whoever moves slots.
        var sent = await OffsetAsync(cluster, master, "master_repl_offset");
        while (isCopied && await OffsetAsync(cluster, replica, "slave_repl_offset") < sent)
            await Task.Delay(10, cluster.Token);
        server.Kill();
        while (await cluster.Nodes.ObserveAsync(replica, cluster.Token) is not NodeView.Live { Self.IsMaster: true })
            await Task.Delay(10, cluster.Token);
        server.Restart();
        await server.WaitUntilListeningAsync(cluster.Token);
        while (await cluster.Nodes.ObserveAsync(master, cluster.Token) is not NodeView.Live { Self.IsReplica: true })
            await Task.Delay(10, cluster.Token);
    }

    private static async Task<long> OffsetAsync(MoveCluster cluster, Member member, string field) =>
        InfoText.Parse((await cluster.SendAsync(member, "INFO", "replication")).Text).Number(field);

    /// <summary>
    /// Until the replica is a master. The old one may stay a master beside it: it keeps the slots that another source
    /// gave it in that moment.
    /// </summary>
    private static Task FailOverAsync(MoveCluster cluster, Member master)
    {
        var replica = cluster.Members.Single(member => member.Shard == master.Shard && member.Index != master.Index);
        return ManualFailover.RunAsync(
            cluster.Nodes, replica, async () => (await cluster.ViewAsync(replica)).Self.IsMaster, cluster.Token);
    }
}

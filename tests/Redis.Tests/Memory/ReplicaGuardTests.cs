using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using Redis.Tests.Sentinel;
using RedisInfra.Components;

namespace Redis.Tests.Memory;

/// <summary>A replica can't pause its master's stream, so its guard asks the master's guard to slow writers.</summary>
public sealed class ReplicaGuardTests
{
    [Fact]
    public async Task Save_OfAReplicaInASentinelSet_SlowsTheWritersOfItsMaster()
    {
        await using var set = new SetServers { Persistence = RedisPersistence.None };
        var master = await set.FormAsync();

        await AssertSlowedAsync(master, set.Members.First(member => member != master), set.Deadline);

        Assert.Equal([master], await set.MastersAsync());
    }

    [Fact]
    public async Task Save_OfAReplicaInACluster_SlowsTheWritersOfItsMaster()
    {
        await using var cluster = new ClusterPods(RedisPersistence.None, nodeTimeout: 15);
        await cluster.FillAsync();

        await AssertSlowedAsync(cluster.Of(0, 0), cluster.Of(0, 1), cluster.Deadline);
    }

    private static async Task AssertSlowedAsync(LocalPod masterPod, LocalPod replicaPod, CancellationToken deadline)
    {
        var master = new GuardedPod(masterPod, deadline);
        var replica = new GuardedPod(replicaPod, deadline);
        // A replica that falls behind on a busy machine must not be disconnected, which would end its save.
        await master.AskAsync("CONFIG", "SET", "client-output-buffer-limit", "replica 0 0 0");
        // The keys and the backlog together exceed maxmemory.
        await master.AskAsync("CONFIG", "SET", "maxmemory", "0");
        await master.WriteAsync();
        var written = (await master.InfoAsync()).Number("master_repl_offset");
        await replica.UntilInfoAsync(info => info.Number("slave_repl_offset") >= written);
        await replica.StartEndlessAsync("BGSAVE");

        await master.WriteAsync(until: () => masterPod.Log.Contains("a replica is close to its memory limit"));

        await master.UntilInfoAsync(info => info.Calls("client|pause") > 0);
        Assert.Equal(0, (await replica.InfoAsync()).Calls("client|pause"));
    }
}

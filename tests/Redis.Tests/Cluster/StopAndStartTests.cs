using Redis.Tests.Harness;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace Redis.Tests.Cluster;

/// <summary>Both members of a shard stop together, as in a stopped deployment, and start again.</summary>
public sealed class StopAndStartTests : IAsyncLifetime
{
    /// <summary>A master stays flagged for twice this node timeout, which is enough for a synchronization.</summary>
    private readonly ClusterPods _pods = new(RedisPersistence.Aof(RedisAofSync.Always), nodeTimeout: 10);

    private LocalPod Master => _pods.Of(0, 0);

    private LocalPod Replica => _pods.Of(0, 1);

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Fact]
    public async Task Replica_StopsTogetherWithItsMaster_HasTheLastWrite()
    {
        foreach (var pod in new[] { Master, Replica })
            await File.WriteAllTextAsync(pod.PathOf(PodLayout.Leaving), "", _pods.Deadline);
        var replicaStop = Replica.StopAsync(_pods.Deadline);
        await Master.LeaveAsync(_pods.Deadline);
        await _pods.UntilAsync(() => Task.FromResult(replicaStop.IsCompleted || Replica.Log.Contains("last writes")));

        Assert.Equal("OK", await _pods.CliAsync(Master, "SET", "{b}:last", "1"));
        await Task.WhenAll(Master.StopAsync(_pods.Deadline), replicaStop);

        await _pods.LoseAsync(Master);
        await _pods.StartAsync(Master, Replica);
        await _pods.UntilReadyAsync(Master, Replica);
        Assert.Equal("101", await _pods.CliAsync(Replica, "DBSIZE"));
    }

    /// <summary>The master takes writes as soon as it is back, and an election would lose the last of them.</summary>
    [Fact]
    public async Task Master_StartsAfterItWasFlaggedAsFailed_IsNotReplaced()
    {
        await Task.WhenAll(Master.KillAsync(_pods.Deadline), Replica.KillAsync(_pods.Deadline));
        await _pods.StartAsync(Replica);
        await _pods.UntilAsync(() => FlagsMasterAsync(_pods.Of(1, 0)));
        await _pods.UntilAsync(() => FlagsMasterAsync(Replica));

        await _pods.StartAsync(Master);
        await _pods.UntilReadyAsync(Master, Replica);
        await _pods.UntilAsync(async () => !await FlagsMasterAsync(Replica));

        Assert.False(await _pods.IsMasterAsync(Replica));
        await Replica.UntilLoggedAsync("allow-election", _pods.Deadline);
    }

    private async Task<bool> FlagsMasterAsync(LocalPod pod) =>
        NodeTable.Parse(await _pods.CliAsync(pod, "CLUSTER", "NODES")).Lines
            .Any(line => line.Ip == Master.Address && line.Flags.HasFlag(NodeFlags.Failed));
}

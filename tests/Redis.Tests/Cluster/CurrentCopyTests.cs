using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster;

/// <summary>A member of a Redis Cluster is only ready while it is a current copy of its shard.</summary>
public sealed class CurrentCopyTests : IAsyncLifetime
{
    private readonly ClusterPods _pods = new(RedisPersistence.Aof(RedisAofSync.Always));

    private LocalPod Master => _pods.Of(0, 0);

    private LocalPod Replica => _pods.Of(0, 1);

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    /// <summary>For a replica, an idle master that sends no pings looks like a network that drops packets.</summary>
    [Fact]
    public async Task Replica_DoesNotHearItsMaster_IsUnreadyWhileItsLinkIsUp()
    {
        Assert.Equal("OK", await _pods.CliAsync(Master, "CONFIG", "SET", ReplicaLink.PingSetting, "1000"));

        await Replica.UntilReadyAsync(false, _pods.Deadline);

        Assert.Contains("master_link_status:up", await _pods.CliAsync(Replica, "INFO", "replication"));
        Assert.Equal("OK", await _pods.CliAsync(Master, "CONFIG", "SET", ReplicaLink.PingSetting, "2"));
        await Replica.UntilReadyAsync(true, _pods.Deadline);
    }

    [Fact]
    public async Task Replica_MostMastersAreDead_IsUnreadyUntilTheyReturn()
    {
        LocalPod[] dead = [Master, _pods.Of(1, 0)];
        await Task.WhenAll(dead.Select(pod => pod.KillAsync(_pods.Deadline)));
        await _pods.UntilAsync(async () => (await _pods.CliAsync(Replica, "CLUSTER", "INFO")).Contains("state:fail"));

        await Replica.UntilReadyAsync(false, _pods.Deadline);

        await _pods.StartAsync(dead);
        await _pods.UntilReadyAsync(_pods.All);
        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Master_ItsSlotsWentToTwoMastersWhileItWasAway_BecomesAReplica()
    {
        var other = _pods.Of(1, 0);
        await Master.KillAsync(_pods.Deadline);
        await _pods.UntilAsync(() => _pods.IsMasterAsync(Replica));
        await MoveEmptySlotAsync("0", Replica, other);
        await MoveEmptySlotAsync("6000", other, Replica);

        await _pods.StartAsync(Master);

        await _pods.UntilReadyAsync(Master);
        await _pods.UntilAsync(async () =>
            (await _pods.CliAsync(Master, "INFO", "replication")).Contains("master_link_status:up"));
        await _pods.UntilReadyAsync(Master);
        Assert.Contains($"master_host:{Replica.Address}", await _pods.CliAsync(Master, "INFO", "replication"));
        Assert.Equal("100", await _pods.CliAsync(Master, "DBSIZE"));
    }

    private async Task MoveEmptySlotAsync(string slot, LocalPod source, LocalPod destination)
    {
        var sourceId = await _pods.CliAsync(source, "CLUSTER", "MYID");
        var destinationId = await _pods.CliAsync(destination, "CLUSTER", "MYID");
        await _pods.UntilAsync(async () =>
            await _pods.CliAsync(destination, "CLUSTER", "SETSLOT", slot, "IMPORTING", sourceId) == "OK");
        foreach (var pod in new[] { destination, source })
        {
            await _pods.UntilAsync(async () =>
                await _pods.CliAsync(pod, "CLUSTER", "SETSLOT", slot, "NODE", destinationId) == "OK");
        }
    }
}

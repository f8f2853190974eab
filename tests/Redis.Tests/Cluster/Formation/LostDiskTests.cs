using System.Net;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;

namespace Redis.Tests.Cluster.Formation;

/// <summary>Members that come back without their disks, to a cluster that goes on without them.</summary>
public sealed class LostDiskTests : IAsyncLifetime
{
    private const int TimeoutMs = 1000;
    private const int Keys = 100;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(120));
    private RedisServers _servers = null!;
    private ClusterConnections _connections = null!;

    public async Task InitializeAsync()
    {
        _servers = await RedisServers.StartAsync(
            3, 1, "--cluster-node-timeout", $"{TimeoutMs}", "--cluster-allow-replica-migration", "no");
        _connections = _servers.Connect();
        await new ClusterFormer(_connections, Desired).FormAsync(_deadline.Token);
        var endpoint = new IPEndPoint(IPAddress.Loopback, _servers.Members[0].Port);
        using var client = await ClusterClient.ConnectAsync(endpoint, null, 6, _deadline.Token);
        for (var i = 0; i < Keys; i++)
            await client.GetDatabase().StringSetAsync($"key:{i}", "value");
    }

    public async Task DisposeAsync()
    {
        await _connections.DisposeAsync();
        await _servers.DisposeAsync();
        _deadline.Dispose();
    }

    private DesiredCluster Desired => DesiredCluster.Create("cache", _servers.Members, TimeoutMs);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task FormAsync_AMemberWithoutItsDisk_ReplicatesItsShardAndItsOldIdIsForgotten(int index)
    {
        var lost = _servers.Members.Single(member => member is { Shard: 1 } && member.Index == index);
        await _servers.Of(lost).LoseDiskAsync(_deadline.Token);

        var outcome = await new ClusterFormer(_connections, Desired).FormAsync(_deadline.Token);

        var views = outcome.Observed;
        Assert.All(views.Live, view => Assert.Equal(6, view.Records.Length));
        Assert.Equal(views.ViewOf(_servers.Members.Single(member => member.Shard == 1 && member != lost))!.Self.Id,
            views.ViewOf(lost)!.Self.Master);
        Assert.Equal(Keys, views.Live.Where(view => view.Self.IsMaster).Sum(view => view.KeyCount));
    }
}

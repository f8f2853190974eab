using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace Redis.Tests.Cluster.Formation;

/// <summary>All members come back at other addresses, and no name leads from one to another.</summary>
public sealed class LostAddressTests : IAsyncLifetime
{
    private const string Moved = "127.0.0.2";
    private const int TimeoutMs = 1000;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(180));
    private RedisServers _servers = null!;
    private ClusterConnections _connections = null!;

    private DesiredCluster Desired => DesiredCluster.Create(
        "cache", _servers.Members.Select(member => member with { Host = Moved }), TimeoutMs);

    public async Task InitializeAsync()
    {
        _servers = await RedisServers.StartAsync(3, 1, "--cluster-node-timeout", $"{TimeoutMs}");
        _connections = _servers.Connect();
        await new ClusterFormer(_connections, _servers.Desired).FormAsync(_deadline.Token);
        foreach (var server in _servers.Servers)
            server.Kill();
        foreach (var server in _servers.Servers)
            server.Restart("--bind", Moved, "--cluster-announce-ip", Moved);
        await UntilLostAsync();
    }

    public async Task DisposeAsync()
    {
        await _connections.DisposeAsync();
        await _servers.DisposeAsync();
        _deadline.Dispose();
    }

    [Fact]
    public async Task FormAsync_NobodyFindsAnybody_IntroducesThem()
    {
        var outcome = await new ClusterFormer(_connections, Desired).FormAsync(_deadline.Token);

        Assert.All(outcome.Done, step => Assert.True(
            step is FormationStep.Meet or FormationStep.AwaitMembership or FormationStep.AwaitAgreement
                or FormationStep.SetConfig, $"{step}"));
        Assert.DoesNotContain(
            ClusterHealth.Check(outcome.Observed), finding => finding.Severity == Severity.Error);
    }

    private async Task UntilLostAsync()
    {
        while (true)
        {
            var observed = await _connections.ObserveAsync(Desired, _deadline.Token);
            var live = observed.Live.ToList();
            if (live.Count == 6 && live.All(view => live.All(other => other == view || view.HasLost(other))))
                return;
            await Task.Delay(50, _deadline.Token);
        }
    }
}

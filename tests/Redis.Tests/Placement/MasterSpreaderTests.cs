using System.Collections.Immutable;
using Redis.Tests.Agents;
using Redis.Tests.ClusterMembers;
using Redis.Tests.Ring;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Admin.Placement;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;

namespace Redis.Tests.Placement;

/// <summary>All masters are on node a, so two replicas must be promoted.</summary>
public sealed class MasterSpreaderTests : IAsyncLifetime
{
    private static readonly string[] s_nodes = ["a", "b", "a", "c", "a", "b"];

    private readonly ClusterPods _pods = new(RedisPersistence.Both(), nodeTimeout: 15);
    private ObservedCluster _observed = null!;

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Fact]
    public async Task Run_CrowdedMasters_SpreadsThemAndKeepsAllKeys()
    {
        var plan = await PlanAsync();
        var done = new List<string>();

        await Spreader().RunAsync("cache", _observed, plan, step => done.Add(step.Replica.Name), _pods.Deadline);

        Assert.Equal(["cache-0-1", "cache-1-1"], done);
        Assert.Empty(await PlanAsync());
        Assert.True(await _pods.IsMasterAsync(_pods.Of(1, 1)));
        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Run_TheFirstSwitchoverTimesOut_TriesAgain()
    {
        var plan = await PlanAsync();
        var nodes = new AlteredNodes(
            _pods.Connections, command => command.Name == "CLUSTER FAILOVER", () => throw new TimeoutException());

        await Spreader(nodes).RunAsync("cache", _observed, plan, _ => { }, _pods.Deadline);

        Assert.True(nodes.IsDone);
        Assert.Empty(await PlanAsync());
        await _pods.HasAllAsync();
    }

    [Fact]
    public async Task Run_ReplicaIsFlushedAfterThePlan_DoesNotPromoteIt()
    {
        var plan = await PlanAsync();
        await _pods.CliAsync(_pods.Of(0, 1), "CONFIG", "SET", "replica-read-only", "no");
        Assert.Equal("OK", await _pods.CliAsync(_pods.Of(0, 1), "FLUSHALL"));

        await Assert.ThrowsAsync<IOException>(
            () => Spreader().RunAsync("cache", _observed, plan, _ => { }, _pods.Deadline));

        Assert.True(await _pods.IsMasterAsync(_pods.Of(0, 0)));
        Assert.DoesNotContain(await PlanAsync(), step => step.Replica.Name == "cache-0-1");
    }

    [Fact]
    public async Task SwitchOver_AnotherRunHasTheLock_IsRefused()
    {
        await PlanAsync();
        await using var connections =
            new ClusterConnections(new DirectConnector(), new ClusterAccess { Password = LocalPod.Password });
        await using var first = new MasterSwitcher(_pods.Connections, "cache", _observed);
        await using var second = new MasterSwitcher(connections, "cache", _observed);
        await first.SwitchOverAsync("cache-0-0", "cache-0-1", _pods.Deadline);

        await Assert.ThrowsAsync<DiagnosticException>(
            () => second.SwitchOverAsync("cache-1-0", "cache-1-1", _pods.Deadline));

        Assert.True(await _pods.IsMasterAsync(_pods.Of(1, 0)));
    }

    private MasterSpreader Spreader(INodes? nodes = null) => new(
        nodes ?? _pods.Connections,
        _pods.Desired.Members.Zip(s_nodes).ToDictionary(pair => pair.First.Name, pair => new Place(pair.Second, null)),
        unfit: new HashSet<string>());

    private async Task<ImmutableArray<PlannedSwitchover>> PlanAsync()
    {
        _observed = await new ClusterVerifier(_pods.Connections, _pods.Desired).AgreeAsync(_pods.Deadline);
        return await Spreader().PlanAsync(_observed, _pods.Deadline);
    }
}

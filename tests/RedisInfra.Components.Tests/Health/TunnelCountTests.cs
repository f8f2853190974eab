using Microsoft.Extensions.Time.Testing;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Health;

/// <summary>The tunnels of the observation that <c>status</c> makes.</summary>
public sealed class TunnelCountTests
{
    [Theory]
    [InlineData("twemproxy", 12)]
    [InlineData("twemproxy", 108)]
    [InlineData("cluster", 3)]
    [InlineData("cluster", 12)]
    public async Task Observe_AnySize_OpensOneTunnelToEachPod(string topology, int shards)
    {
        var stack = await FakeStack.DeployAsync(topology, $"shards: {shards}");

        var (observation, tunnels) = await ObserveAsync(stack, topology);

        Assert.Equal(observation.Pods.Select(pod => pod.Name).Order(), tunnels.Order());
        Assert.All(observation.Pods, pod => Assert.NotNull(pod.Agent));
    }

    [Theory]
    [Trait("Category", "Slow")]
    [InlineData("twemproxy", ShardLayout.MaxCount)]
    [InlineData("cluster", RedisClusterDefaults.MaxMembers / 2)]
    public Task Observe_TheLargestSize_OpensOneTunnelToEachPod(string topology, int shards) =>
        Observe_AnySize_OpensOneTunnelToEachPod(topology, shards);

    [Fact]
    public async Task Observe_AnAgentIsUnreachable_AsksItAgain_AndItsServerDirectly()
    {
        var stack = await FakeStack.DeployAsync("twemproxy", "shards: 3");
        var calls = 0;
        stack.Cluster.Agent = (pod, _) =>
            pod == "cache-a-1" && calls++ == 0 ? throw new IOException("timed out") : stack.Servers.ReplyOf(pod);

        var (observation, tunnels) = await ObserveAsync(stack, "twemproxy");

        Assert.Equal(3, tunnels.Count(pod => pod == "cache-a-1"));
        Assert.All(observation.Pods, pod => Assert.Null(pod.AgentFailure));
    }

    [Fact]
    public async Task Observe_AnAgentGreetsAndAnswersSlowly_WaitsForIt()
    {
        var stack = await FakeStack.DeployAsync("twemproxy", "shards: 1");
        var time = new FakeTimeProvider();
        stack.Cluster.Agent = (pod, _) =>
        {
            if (pod == "cache-a-0")
                time.Advance(ServerReader.Timeout * 1.5);
            return stack.Servers.ReplyOf(pod);
        };

        var (observation, tunnels) = await ObserveAsync(stack, "twemproxy", time);

        Assert.Null(observation.Pods.Single(pod => pod.Name == "cache-a-0").AgentFailure);
        Assert.Single(tunnels, "cache-a-0");
    }

    /// <summary>An agent of another version answers the part of the call that it knows.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Observe_AnAgentLeavesOutAPartWithoutAMessage_StatusGivesAReason(bool hasHealth)
    {
        var stack = await FakeStack.DeployAsync("twemproxy", "shards: 1");
        stack.Cluster.Agent = (pod, _) =>
            stack.Servers.ReplyOf(pod) with { Drift = null, Health = hasHealth ? new() : null };

        var (observation, _) = await ObserveAsync(stack, "twemproxy");

        var declaration = stack.State["cache-last-check"].Inputs.Require<Declaration>("spec");
        string.Join('\n', DeploymentHealth.Evaluate(declaration, observation).Findings)
            .Says("couldn't be checked: its agent's reply lacks", "another version", "CHANGELOG.md");
    }

    private static async Task<(Observation, List<string> Tunnels)> ObserveAsync(
        FakeStack stack, string topology, TimeProvider? time = null)
    {
        var check = stack.State["cache-last-check"].Inputs;
        object spec = topology == "cluster"
            ? stack.State["cache-topology"].Inputs.Require<ClusterSpec>("spec")
            : stack.State["cache-a-topology"].Inputs.Require<PoolSpec>("spec");
        stack.Cluster.Requests.Clear();

        var observer = new DeploymentObserver(stack.Cluster.Environment(time), KubernetesSettings.In(check)!);
        var observation = await observer.ObserveAsync(
            check.Require<Declaration>("spec"), [new TopologyLogin(spec, new(), CaSecret: null)], default);
        var tunnels = stack.Cluster.Requests.Where(request => request.Verb == "tunnel");
        return (observation, [.. tunnels.Select(request => request.Name!)]);
    }
}

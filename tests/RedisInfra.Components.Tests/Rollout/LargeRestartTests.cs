using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Shared;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>The restart of many pods that are in one StatefulSet.</summary>
public sealed class LargeRestartTests
{
    /// <summary>In a cluster, each round also asks the next nine pods for their roles.</summary>
    [Theory]
    [InlineData("twemproxy", "", 12, 3)]
    [InlineData("twemproxy", "", 36, 3)]
    [InlineData("cluster", "replicasPerShard: 0, workload: single", 12, 9 + 3)]
    [InlineData("cluster", "replicasPerShard: 0, workload: single", 36, 9 + 3)]
    public async Task Up_AnySize_AsksEachPodAFewTimes(string topology, string settings, int shards, int callsPerPod)
    {
        var stack = await DeployAsync(topology, $"shards: {shards}, {settings}");
        stack.Cluster.Requests.Clear();

        (await stack.UpAsync(Restart)).Says($"{shards} pods restarted, one after another");

        var requests = stack.Cluster.Requests.ToList();
        var restart = requests[requests.FindIndex(IsDeletion)..requests.FindLastIndex(IsDeletion)];
        Assert.InRange(restart.Count(request => request.Verb == "call"), shards - 1, callsPerPod * shards);

        static bool IsDeletion(FakeKubernetes.Request request) => request is { Verb: "delete", Kind: "Pod" };
    }

    [Fact]
    public async Task Up_MaxUnavailableOfAPool_RestartsThatManyShardsAtOnce()
    {
        var stack = await DeployAsync("twemproxy", "shards: 7, maxUnavailable: 3");

        (await stack.PreviewAsync(Restart)).Says("up to 3 shards at once", "a shard is down while it restarts");
        (await stack.UpAsync(Restart)).Says("7 pods restarted, up to 3 shards at once");
    }

    [Theory]
    [InlineData(6, 3)]
    [InlineData(2, 2)]
    [InlineData(3, 0)]
    public async Task Declare_HalfOfTheShardsOrNone_IsRefused(int shards, int maxUnavailable)
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => DeployAsync("twemproxy", $"shards: {shards}, maxUnavailable: {maxUnavailable}"));

        failure.Message.Says("RI2003", "maxUnavailable");
    }

    [Fact]
    public async Task Declare_ShardsWithReplicas_RestartInChains()
    {
        var args = new TwemproxyPoolArgs
        {
            Pools = { new() { Shards = 5, ReplicasPerShard = 1, MaxUnavailable = 2 } },
            Proxy = { Image = "twemproxy:1" },
        };

        var children = await ProtectTests.ChildrenAsync(options => _ = new TwemproxyPool("cache", args, options));

        var links = new List<string>();
        foreach (var child in children.Where(child => child.Resource is Components.Rollout))
        {
            var earlier = await Pulumi.Utilities.OutputUtilities.GetValueAsync(child.Options.DependsOn.ToOutput());
            links.AddRange(earlier.OfType<Components.Rollout>()
                .Select(rollout => $"{rollout.GetResourceName()} > {child.Resource.GetResourceName()}"));
        }

        Assert.Equal(
            [
                "cache-main-0-rollout > cache-main-2-rollout", "cache-main-1-rollout > cache-main-3-rollout",
                "cache-main-2-rollout > cache-main-4-rollout",
            ],
            links);
    }
}

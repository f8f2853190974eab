using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Cluster;

public sealed class MaxUnavailableTests
{
    [Theory]
    [InlineData(3, 1, 1)]
    [InlineData(19, 1, 1)]
    [InlineData(100, 1, 10)]
    [InlineData(100, 0, 1)]
    public void Default_Always_IsATenthOfShardsWithReplicas(int shards, int replicas, int expected) =>
        Assert.Equal(expected, new RedisClusterArgs { Shards = shards, ReplicasPerShard = replicas }.ShardsAtOnce);

    [Fact]
    public async Task Declare_AnotherValue_ChangesOnlyTheRollout()
    {
        var before = await ClusterRun.OfAsync(new RedisClusterArgs { Shards = 7, MaxUnavailable = 2 });
        var after = await ClusterRun.OfAsync(new RedisClusterArgs { Shards = 7, MaxUnavailable = 3 });

        var changed = ArgsChanges.Declared(after).Split('\n').Except(ArgsChanges.Declared(before).Split('\n'));

        Assert.Contains("maxUnavailable", Assert.Single(changed));
    }

    [Theory]
    [InlineData(0, RedisWorkload.PerShard, "1 to 2.")]
    [InlineData(3, RedisWorkload.PerShard, "1 to 2.")]
    [InlineData(2, RedisWorkload.Single, " 1.")]
    public async Task Declare_BadValue_IsRefused(int value, RedisWorkload workload, string range)
    {
        var shown = await Assert.ThrowsAsync<RunException>(
            () => ClusterRun.OfAsync(new RedisClusterArgs { Shards = 6, MaxUnavailable = value, Workload = workload }));

        Assert.StartsWith("RI2003 RedisCluster \"cache\": MaxUnavailable: ", shown.Message);
        Assert.EndsWith(range, shown.Message);
    }
}

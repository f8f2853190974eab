using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Twemproxy;

namespace RedisInfra.Components.Tests.Servers;

public sealed class ManagedDirectivesTests
{
    private const string LeaveOut = ManagedDirectives.LeaveOut;

    [Theory]
    [InlineData("cluster", "databases", "a Redis Cluster only has database 0", LeaveOut)]
    [InlineData("twemproxy", "databases", "twemproxy only supports database 0", LeaveOut)]
    [InlineData("cluster", "Cluster-Node-Timeout", "there is an argument for it", "`NodeTimeout`")]
    [InlineData("standalone", "cluster-node-timeout", "only a Redis Cluster uses it", LeaveOut)]
    [InlineData("standalone", "replicaof", "there is only one server", LeaveOut)]
    [InlineData("standalone", "min-slaves-to-write", "without these replicas, all writes would be refused", LeaveOut)]
    [InlineData("sentinel", "min-replicas-to-write", "there is an argument for it", "`MinReplicasToWrite`")]
    [InlineData("sentinel", "maxmemory", "it is a percentage of the memory limit", "`MaxMemoryPercent`")]
    public async Task Config_WhatTheComponentSets_RefusedWithTheReasonAndTheArgument(
        string topology, string directive, string why, string fix)
    {
        var refused = await Assert.ThrowsAsync<RunException>(() => DeclareAsync(topology, directive));

        Assert.StartsWith("RI2015 ", refused.Message, StringComparison.Ordinal);
        Assert.All([$"\"{directive}\"", why, fix], part => Assert.Contains(part, refused.Message));
    }

    [Fact]
    public async Task Config_MoreReplicasToWriteThanAShardHas_Refused() => Assert.StartsWith(
        "RI3531 ",
        (await Assert.ThrowsAsync<RunException>(() => DeclareAsync("cluster", "min-replicas-to-write"))).Message);

    [Theory]
    [InlineData("standalone")]
    [InlineData("sentinel")]
    public async Task Config_DatabasesWhereThereCanBeMore_InRedisConf(string topology) => Assert.Contains(
        "\ndatabases 32\n",
        (string)ProxyRun.Map((await DeclareAsync(topology, "databases")).Mocks.InputsOf("cache-config")["files"])[
            "redis.conf"]!);

    private static Task<ClusterRun> DeclareAsync(string topology, string directive)
    {
        var config = new InputMap<string> { [directive] = "32" };
        return ClusterRun.OfAsync(() => _ = topology switch
        {
            "cluster" => (Resource)new RedisCluster("cache", new RedisClusterArgs { Config = config }),
            "standalone" => new RedisStandalone("cache", new RedisStandaloneArgs { Config = config }),
            "sentinel" => new RedisSentinel("cache", new RedisSentinelArgs { Config = config }),
            _ => new TwemproxyPool("cache", new TwemproxyPoolArgs
            {
                Pools = [new TwemproxyRingArgs { Name = "alpha", Config = config }],
                Proxy = { Image = "registry.example/twemproxy:0.5.0" },
            }),
        });
    }
}

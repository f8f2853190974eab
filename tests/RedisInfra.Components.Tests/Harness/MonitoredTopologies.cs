using Pulumi;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>Declares a component "cache" of each topology.</summary>
public static class MonitoredTopologies
{
    public static TheoryData<string> Names => ["cluster", "sentinel", "standalone", "twemproxy", "zookeeper"];

    public static void Declare(
        string topology, RedisMonitoringArgs? monitoring, RedisTlsArgs? tls = null,
        ComponentResourceOptions? options = null, RedisPodArgs? pod = null)
    {
        _ = topology switch
        {
            "cluster" => new RedisCluster("cache", With<RedisClusterArgs>(), options),
            "sentinel" => new RedisSentinel("cache", With<RedisSentinelArgs>(), options),
            "standalone" => new RedisStandalone("cache", With<RedisStandaloneArgs>(), options),
            "zookeeper" =>
                new ZookeeperEnsemble("cache", new() { Monitoring = monitoring, Pod = pod ?? new() }, options),
            _ => (ComponentResource)new TwemproxyPool(
                "cache",
                new()
                {
                    Monitoring = monitoring,
                    Pod = pod ?? new(),
                    Pools =
                        [new() { Name = "a", Port = 20001 }, new() { Name = "b", Shards = 1, ReplicasPerShard = 1 }],
                    Proxy = new() { Image = "registry.example/twemproxy:0.5.0" },
                },
                options),
        };

        T With<T>() where T : RedisServerTopologyArgs, new() =>
            new() { Monitoring = monitoring, Tls = tls, Pod = pod ?? new() };
    }
}

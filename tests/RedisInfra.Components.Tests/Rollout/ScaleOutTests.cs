namespace RedisInfra.Components.Tests.Rollout;

/// <summary>A replacement in a preview alarms, and leaves a moment in which the object doesn't exist.</summary>
public sealed class ScaleOutTests
{
    /// <summary>The arguments of each topology after a number of steps outwards.</summary>
    private static readonly Dictionary<string, Func<int, RedisInfraArgs>> s_scaleOuts = new()
    {
        ["cluster shards"] = steps => new RedisClusterArgs { Shards = 3 + steps, External = new(), Tls = new() },
        ["cluster replicas"] = steps => new RedisClusterArgs { ReplicasPerShard = 1 + steps },
        ["cluster in one StatefulSet"] =
            steps => new RedisClusterArgs { Shards = 3 + steps, Workload = RedisWorkload.Single },
        ["sentinel replicas"] = steps => new RedisSentinelArgs { Replicas = 1 + steps },
        ["sentinels"] = steps => new RedisSentinelArgs { Sentinels = 3 + 2 * steps },
        ["sentinel proxies"] = steps => new RedisSentinelArgs { Proxy = new() { Replicas = 2 + steps } },
        ["twemproxy shards"] = steps => Pool(shards: 2 + steps, replicas: 0),
        ["twemproxy shards with replicas"] = steps => Pool(shards: 2 + steps, replicas: 1),
        ["twemproxy replicas"] = steps => Pool(shards: 2, replicas: 1 + steps),
        ["twemproxy proxies"] = steps => Pool(shards: 2, replicas: 0, proxies: 2 + steps),
        ["zookeeper"] = steps => new ZookeeperEnsembleArgs { Servers = 3 + 2 * steps, Tls = new() },
    };

    public static TheoryData<string> Names => [.. s_scaleOuts.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Preview_ScaleOut_ReplacesNothing(string name)
    {
        var before = await ArgumentChange.RunAsync(WithMonitoringAndBackups(s_scaleOuts[name](0)));
        var after = await ArgumentChange.RunAsync(WithMonitoringAndBackups(s_scaleOuts[name](1)));

        Assert.Empty(await ChangePreview.ReplacedAsync(before, after));
    }

    private static RedisInfraArgs WithMonitoringAndBackups(RedisInfraArgs args)
    {
        if (args is RedisTopologyArgs redis)
        {
            redis.Monitoring = new();
            redis.Backups = Backups.ArgsTests.Usual();
        }
        else
        {
            ((ZookeeperEnsembleArgs)args).Monitoring = new();
        }
        return args;
    }

    private static TwemproxyPoolArgs Pool(int shards, int replicas, int proxies = 2) => new()
    {
        Pools = [new() { Name = "alpha", Shards = shards, ReplicasPerShard = replicas }],
        Proxy = new() { Image = "registry.example/twemproxy:0.5.0", Replicas = proxies },
    };
}

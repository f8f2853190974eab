namespace RedisInfra.Components.Tests.Twemproxy;

/// <summary>The shapes of proxies whose manifests are kept as files.</summary>
internal static class Variants
{
    public const string GivenPassword = "given-\"quoted\"-\\password";

    private const string Image = "registry.example/twemproxy:0.5.0";

    private static readonly Dictionary<string, Func<TwemproxyPoolArgs>> s_all = new()
    {
        ["default"] = Default,
        ["scenario"] = Scenario,
        ["everything"] = Everything,
        ["monitored"] = Monitored,
    };

    public static TheoryData<string> Names => [.. s_all.Keys];

    public static TwemproxyPoolArgs Args(string variant) => s_all[variant]();

    /// <summary>The first scenario: four shards on one NFS export behind two proxies.</summary>
    public static TwemproxyPoolArgs Scenario() => new()
    {
        Pools =
        [
            new TwemproxyServerPoolArgs
            {
                Name = "alpha",
                Shards = 4,
                Server = { Storage = new RedisStorage.Nfs { Server = "nfs.example", Path = "/export/redis" } },
            },
        ],
        Proxy = { Image = Image },
        Password = GivenPassword,
    };

    /// <summary>Nothing said but the image, which has no default.</summary>
    public static TwemproxyPoolArgs Default() => new() { Pools = { new() }, Proxy = { Image = Image } };

    /// <summary>Shards of both kinds, so that the proxies are what is watched in common.</summary>
    private static TwemproxyPoolArgs Monitored() => new()
    {
        Pools =
        [
            new TwemproxyServerPoolArgs { Name = "alpha", Shards = 1, EjectAfterFailures = 3 },
            new TwemproxyServerPoolArgs { Name = "beta", Port = 22122, Shards = 1, ReplicasPerShard = 1 },
        ],
        Proxy = { Image = Image },
        Monitoring = new RedisMonitoringArgs(),
    };

    private static TwemproxyPoolArgs Everything() => new()
    {
        Pools =
        [
            new TwemproxyServerPoolArgs
            {
                Name = "carts",
                Port = 22121,
                Shards = 3,
                Hash = TwemproxyHash.Murmur,
                Distribution = TwemproxyDistribution.Modula,
                HashTag = "[]",
                Weights = new Dictionary<int, int> { [1] = 2 },
                Timeout = TimeSpan.FromSeconds(1),
                Preconnect = true,
                Server =
                {
                    Storage = new RedisStorage.Claims { Size = "20Gi", StorageClass = "fast" },
                    Persistence = new RedisPersistence { AppendOnly = RedisAofSync.Always, Snapshots = false },
                    Resources = new RedisResourcesArgs { Memory = "2Gi", Cpu = "500m", CpuLimit = "2" },
                    MaxMemoryPercent = 50,
                    Config = { ["slowlog-max-len"] = "256" },
                },
            },
            new TwemproxyServerPoolArgs
            {
                Name = "pages",
                Port = 22122,
                Shards = 2,
                HashTag = null,
                Timeout = null,
                EjectAfterFailures = 5, EjectFor = TimeSpan.FromSeconds(10),
                Server =
                {
                    Storage = new RedisStorage.Ephemeral { SizeLimit = "1Gi" },
                    Persistence = new RedisPersistence { AppendOnly = RedisAofSync.Off, Snapshots = false },
                    MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
                },
            },
        ],
        Proxy = new TwemproxyProxyArgs
        {
            Replicas = 3,
            Image = Image,
            Resources = new RedisResourcesArgs { Memory = "128Mi", Cpu = "100m" },
            MbufBytes = 512,
            StatsPort = 22999,
        },
        Placement = { Spread = RedisSpread.Required, TopologyKey = "topology.kubernetes.io/zone" },
        Namespace = "data",
        Image = "registry.example/redis:7.2.5",
        ImagePullPolicy = RedisImagePullPolicy.Always,
        ImagePullSecrets = { "registry" },
        Service = new RedisServiceArgs
        {
            Type = RedisServiceType.LoadBalancer,
            Annotations = { ["example.com/zone"] = "inner" },
        },
        Pod = new RedisPodArgs
        {
            Labels = { ["team"] = "orders" },
            Annotations = { ["example.com/backup"] = "no" },
            NodeSelector = { ["disk"] = "ssd" },
            Tolerations = [new() { Key = "dedicated", Operator = "Equal", Value = "redis", Effect = "NoSchedule" }],
            PriorityClass = "high",
            UserId = 1001,
            GroupId = 1002,
        },
        ClusterDomain = "example.internal",
    };
}

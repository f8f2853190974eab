namespace RedisInfra.Components.Tests.Cluster;

/// <summary>The shapes of clusters whose manifests are kept as files.</summary>
internal static class Variants
{
    public const string GivenPassword = "given-\"quoted\"-\\password";

    private static readonly Dictionary<string, Func<RedisClusterArgs>> s_all = new()
    {
        ["default"] = () => new RedisClusterArgs(),
        ["single-workload"] = () => new RedisClusterArgs { Workload = RedisWorkload.Single },
        ["nfs"] = () => new RedisClusterArgs
        {
            Server = { Storage = new RedisStorage.Nfs { Server = "nfs.example", Path = "/export/redis" } },
        },
        ["ephemeral"] = () => new RedisClusterArgs
        {
            Server =
            {
                Storage = new RedisStorage.Ephemeral { SizeLimit = "1Gi" },
                Persistence = new RedisPersistence { AppendOnly = RedisAofSync.Off, Snapshots = false },
            },
        },
        ["required-spread"] = () => new RedisClusterArgs
        {
            Placement = { Spread = RedisSpread.Required, TopologyKey = "topology.kubernetes.io/zone" },
        },
        ["given-password"] = () => new RedisClusterArgs { Password = GivenPassword },
        ["no-replicas"] = () => new RedisClusterArgs { Shards = 4, ReplicasPerShard = 0 },
        ["load-balancers"] = () => new RedisClusterArgs
        {
            External = new RedisExternalArgs { InternalLoadBalancer = RedisInternalLoadBalancer.AwsController },
        },
        ["node-ports"] = () => new RedisClusterArgs
        {
            External = new RedisExternalArgs
            {
                Type = RedisServiceType.NodePort,
                Host = "nodes.example",
                FirstNodePort = 30400,
            },
            Tls = new RedisTlsArgs(),
        },
        ["everything"] = Everything,
    };

    public static TheoryData<string> Names => [.. s_all.Keys];

    public static RedisClusterArgs Args(string variant) => s_all[variant]();

    private static RedisClusterArgs Everything() => new()
    {
        Shards = 3,
        ReplicasPerShard = 2,
        Namespace = "data",
        Image = "registry.example/redis:7.2.5",
        ImagePullPolicy = RedisImagePullPolicy.Always,
        ImagePullSecrets = { "registry" },
        Clients =
        [
            new RedisClientArgs { Namespace = "shop", PodLabels = new() { ["app"] = "web" } },
            new RedisClientArgs { Namespace = "*", NamespaceLabels = new() { ["team"] = "orders" } },
            new RedisClientArgs { Cidr = "10.0.0.0/8" },
        ],
        MetricsClients = [new RedisClientArgs { Namespace = "monitoring" }],
        EndpointType = RedisEndpointType.Hostname,
        Server =
        {
            Storage = new RedisStorage.Claims
            {
                Size = "20Gi",
                StorageClass = "fast",
                RetentionPolicy = RedisRetentionPolicy.Delete,
            },
            Persistence = new RedisPersistence { AppendOnly = RedisAofSync.Always, Snapshots = false },
            Resources = new RedisResourcesArgs
            {
                Memory = "2Gi",
                Cpu = "500m",
                CpuLimit = "2",
            },
            MaxMemoryPercent = 50,
            MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
            Config = { ["slowlog-max-len"] = "256", ["activedefrag"] = "yes" },
            Modules = [new RedisModule("/modules/search.so", "TIMEOUT 100"), new RedisModule("/modules/json.so")],
        },
        NodeTimeout = TimeSpan.FromSeconds(5),
        Service = new RedisServiceArgs
        {
            Type = RedisServiceType.NodePort,
            NodePort = 30379,
            Annotations = { ["example.com/zone"] = "inner" },
        },
        Pod = new RedisPodArgs
        {
            Labels = { ["team"] = "orders" },
            Annotations = { ["example.com/backup"] = "no" },
            NodeSelector = { ["disk"] = "ssd" },
            Tolerations = [new() { Key = "dedicated", Operator = "Equal", Value = "redis", Effect = "NoSchedule" },
                new() { Key = "spot", Operator = "Exists" }],
            PriorityClass = "high",
            UserId = 1001,
            GroupId = 1002,
        },
        Placement =
        {
            TopologySpread =
            {
                new() { TopologyKey = "topology.kubernetes.io/zone", WhenUnsatisfiable = "DoNotSchedule" },
                new() { TopologyKey = "kubernetes.io/hostname" },
            },
        },
        ClusterDomain = "example.internal",
    };
}

using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Zookeeper;

/// <summary>The shapes of ensembles whose manifests are kept as files.</summary>
internal static class Variants
{
    public const string GivenPassword = "given-\"quoted\"-\\password";

    private static readonly Dictionary<string, Func<ZookeeperEnsembleArgs>> s_all = new()
    {
        ["default"] = () => new ZookeeperEnsembleArgs(),
        ["scenario"] = Scenario,
        ["everything"] = Everything,
        ["monitored"] = Monitored,
        ["export-each"] = ExportEach,
    };

    public static TheoryData<string> Names => [.. s_all.Keys];

    public static ZookeeperEnsembleArgs Args(string variant) => s_all[variant]();

    public static Task<ClusterRun> RunAsync(ZookeeperEnsembleArgs args, bool preview = false) =>
        ClusterRun.OfAsync(() => _ = new ZookeeperEnsemble("zk", args), preview);

    /// <summary>The seventh scenario: on NFS, with a node port for each server.</summary>
    public static ZookeeperEnsembleArgs Scenario() => new()
    {
        Storage = new RedisStorage.Nfs
        {
            Server = "nfs.example",
            Path = "/export/zookeeper",
            Size = "20Gi",
        },
        ServerServices = RedisServiceType.NodePort,
        ServerNodePorts = [32181, 32182, 32183],
    };

    /// <summary>Each server has its data on its own export, and its transaction log on a PVC.</summary>
    private static ZookeeperEnsembleArgs ExportEach() => new()
    {
        Storage = new RedisStorage.Nfs
        {
            Server = "nfs.example",
            Path = "/export/zookeeper",
            ExportPerMember = true,
        },
        LogStorage = new RedisStorage.Claims { Size = "2Gi" },
    };

    private static ZookeeperEnsembleArgs Monitored() => new()
    {
        Monitoring = new RedisMonitoringArgs { Namespace = "watching", Labels = { ["release"] = "prometheus" } },
    };

    private static ZookeeperEnsembleArgs Everything() => new()
    {
        Servers = 5,
        Namespace = "data",
        Image = "registry.example/zookeeper:3.9.3",
        ImagePullPolicy = RedisImagePullPolicy.Always,
        ImagePullSecrets = { "registry" },
        Storage = new RedisStorage.Claims { Size = "4Gi", StorageClass = "slow" },
        LogStorage = new RedisStorage.Ephemeral { SizeLimit = "1Gi" },
        Placement = { Spread = RedisSpread.Required, TopologyKey = "topology.kubernetes.io/zone" },
        Resources = new RedisResourcesArgs
        {
            Memory = "2Gi",
            Cpu = "500m",
            CpuLimit = "2",
        },
        HeapPercent = 50,
        Password = GivenPassword,
        Config = { ["maxClientCnxns"] = "200" },
        Metrics = true,
        Service = new RedisServiceArgs
        {
            Type = RedisServiceType.LoadBalancer,
            Annotations = { ["example.com/zone"] = "inner" },
        },
        ServerServices = RedisServiceType.LoadBalancer,
        ClusterDomain = "k8s.example",
        Pod = new RedisPodArgs
        {
            Labels = { ["team"] = "orders" },
            Annotations = { ["example.com/backup"] = "no" },
            NodeSelector = { ["disk"] = "ssd" },
            Tolerations = [new() { Key = "dedicated", Operator = "Equal", Value = "zookeeper", Effect = "NoSchedule" }],
            PriorityClass = "high",
            UserId = 1001,
            GroupId = 1002,
        },
    };
}

namespace RedisInfra.Components.Tests.Standalone;

/// <summary>The shapes of single servers whose manifests are kept as files.</summary>
internal static class Variants
{
    public const string GivenPassword = "given-\"quoted\"-\\password";

    private static readonly Dictionary<string, Func<RedisStandaloneArgs>> s_all = new()
    {
        ["default"] = () => new RedisStandaloneArgs(),
        ["scenario"] = Scenario,
        ["restore"] = () => new RedisStandaloneArgs { Server = { Restore = Backups.RestoreTests.Usual() } },
        ["everything"] = Everything,
        ["monitored"] = Monitored,
    };

    public static TheoryData<string> Names => [.. s_all.Keys];

    public static RedisStandaloneArgs Args(string variant) => s_all[variant]();

    /// <summary>The fifth scenario: a Deployment on an NFS export, behind a node port with affinity of 3 hours.
    /// </summary>
    public static RedisStandaloneArgs Scenario() => new()
    {
        Workload = RedisStandaloneWorkload.Deployment,
        Server =
        {
            Storage = new RedisStorage.Nfs { Server = "nfs.example", Path = "/export/redis" },
            Persistence = RedisPersistence.Both(),
        },
        Service = new RedisServiceArgs
        {
            Type = RedisServiceType.NodePort,
            ClientAffinity = TimeSpan.FromHours(3),
        },
        Password = GivenPassword,
    };

    private static RedisStandaloneArgs Everything() => new()
    {
        Namespace = "data",
        Image = "registry.example/redis:7.2.5",
        ImagePullPolicy = RedisImagePullPolicy.Always,
        ImagePullSecrets = { "registry" },
        Server =
        {
            Storage = new RedisStorage.Ephemeral { SizeLimit = "1Gi" },
            Persistence = RedisPersistence.Rdb(new RedisSnapshotRule(TimeSpan.FromMinutes(15), 1)),
            Resources = new RedisResourcesArgs
            {
                Memory = "2Gi",
                Cpu = "500m",
                CpuLimit = "2",
            },
            MaxMemoryPercent = 50,
            MaxMemoryPolicy = RedisMaxMemoryPolicy.AllKeysLru,
            Config = { ["slowlog-max-len"] = "256" },
        },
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
    };

    private static RedisStandaloneArgs Monitored() => new()
    {
        Monitoring = new RedisMonitoringArgs
        {
            Image = "registry.example/redis_exporter:v1.92.1",
            Resources = new RedisResourcesArgs
            {
                Memory = "32Mi",
                Cpu = "10m",
                CpuLimit = "50m",
            },
            Namespace = "watching",
            Labels = { ["release"] = "prometheus" },
            Interval = TimeSpan.FromSeconds(15),
            Required = true,
        },
    };
}

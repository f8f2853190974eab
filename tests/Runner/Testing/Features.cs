namespace RedisInfra.Runner.Testing;

/// <summary>The table of features. Together with the main tests, they have all tests except soak tests.</summary>
internal static class Features
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        new("cluster", "how a Redis Cluster forms, fails over and heals",
            [
                "Cluster", "ClusterMembers", "ClusterNodes", "Commands", "Discovery", "Formation", "Repair", "Slots",
                "Verification",
            ]),
        new("scaling", "adding and removing the shards of a cluster, and moving slots",
            ["Scaling", "Bench", "ClusterResources", "Kills", "Migration", "Rebalancing", "Removal", "Simulation"]),
        new("sentinel", "Sentinel sets and their proxies", ["Sentinel", "SentinelSets"]),
        new("twemproxy", "pools, their proxies, and changes of a ring", ["Twemproxy", "Proxies", "Ring", "Rings"]),
        new("zookeeper", "ZooKeeper ensembles", ["Zookeeper"]),
        new("backups", "backups and restores", ["Backups"]),
        new("takeover", "taking over an existing Redis", ["Takeover"]),
        new("versions", "versions of Redis and Valkey, modules, and client libraries",
            ["Versions", "Client", "Clients", "Connection", "Documents", "Info", "Resp"]),
        new("monitoring", "exporters, alerts and the dashboard", ["Monitoring"]),
        new("storage", "volumes, data folders and persistence, and standalone servers",
            ["Storage", "Files", "Lifecycle", "Persistence", "Standalone"]),
        new("changes", "restarts in order, checks of the data, drift, and costs",
            ["Changes", "Cost", "Previews", "Rollout", "Stopping"]),
        new("health", "status, top, report, and changes that were made without Pulumi",
            ["Health", "Report", "Status", "Top"]),
        new("events", "the history of failovers, restarts and decisions", ["Events"]),
        new("nodes", "placement over nodes and zones, and their failures", ["Placement"]),
        new("agents", "pods and their agents",
            ["Agents", "Adapters", "Pods", "Servers", "RedisInfra.Agent", "RedisInfra.Agent.Loader"]),
        new("memory", "the memory guard", ["Memory"]),
        new("security", "TLS, users, passwords, and access over the network",
            ["Security", "Network", "Secrets", "Users"]),
        new("engine", "the command line, the Pulumi engine and its stand-ins",
            ["Engine", "Deploy", "Help", "Provider", "RedisInfra.Cli", "stacks", "stand-ins"]),
        new("packages", "the release, the examples, and other languages",
            ["Packages", "Construction", "Languages", "Examples", "examples"]),
        new("upgrades", "from one version of RedisInfra to the next, and back", ["Upgrades"]),
        new("kubernetes", "the Kubernetes API, preflight checks, and the lab with its node faults",
            ["Api", "Preflight", "RedisInfra.Kubernetes", "Lab", "lab"]),
    ];

    /// <summary>The feature that runs a test, or null. The first folder below the test's project decides.</summary>
    public static Feature? FindForTest(string fullName) =>
        All.FirstOrDefault(feature => feature.Folders.Any(folder => fullName.Contains(NamespacePart(folder))));

    /// <summary>What the full names of all tests in a folder contain.</summary>
    public static string NamespacePart(string folder) => $".Tests.{folder}.";
}

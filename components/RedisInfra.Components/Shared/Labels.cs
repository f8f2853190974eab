using System.Globalization;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>The labels of all objects, and selectors by these labels.</summary>
internal static class Labels
{
    /// <summary>The key of the label that holds the component's name.</summary>
    public const string Instance = CommonLabels.Instance;

    /// <summary>The key of the label that holds a shard's number, counted from 0.</summary>
    public const string Shard = "redisinfra.io/shard";

    /// <summary>The key of the label that holds the name of a proxy's pool.</summary>
    public const string Pool = "redisinfra.io/pool";

    /// <summary>The key of the label that the servers of all shards with replicas in one pool share.</summary>
    public const string Ring = OrphanRules.RingLabel;

    /// <summary>The key of the label that holds the kind of workload of a single server.</summary>
    public const string Workload = "redisinfra.io/workload";

    /// <summary>
    /// The key of the label by which the clients' Service selects the members of a Redis Cluster. It is "true", except
    /// on a pod whose member is leaving.
    /// </summary>
    public const string Seed = "redisinfra.io/seed";

    private const string Name = "app.kubernetes.io/name";
    private const string Component = "app.kubernetes.io/component";
    private const string ManagedBy = CommonLabels.ManagedBy;
    private static readonly string[] s_pvcLabelKeys = [Name, Instance, Pool, ManagedBy];

    /// <summary>The value of the component label of pods that run Redis.</summary>
    internal const string NodeComponent = "node";

    /// <summary>The value of the component label of pods that run a Sentinel.</summary>
    internal const string SentinelComponent = "sentinel";

    /// <summary>The value of the component label of pods that run a proxy.</summary>
    internal const string ProxyComponent = "proxy";

    /// <summary>Whether RedisInfra finds objects by this label, so that users can't set it.</summary>
    internal static bool IsReserved(string key) =>
        key is Name or Instance or Component or ManagedBy || key.StartsWith("redisinfra.io/", StringComparison.Ordinal);

    /// <summary>The labels of one object of <paramref name="instance"/>.</summary>
    internal static Dictionary<string, string> Create(string instance, string component, int? shard = null) =>
        WithComponent(Selector(instance, shard), component);

    /// <summary>The labels of the pods with this selector, and of their workload.</summary>
    internal static Dictionary<string, string> ForPods(IEnumerable<KeyValuePair<string, string>> selector) =>
        new(selector, StringComparer.Ordinal) { [ManagedBy] = CommonLabels.Manager };

    /// <summary>
    /// The labels of another object of these pods. Only the objects of servers have their role as their component.
    /// </summary>
    internal static Dictionary<string, string> ForObject(Dictionary<string, string> selector, string role) =>
        selector[Component] is NodeComponent or ZookeeperComponent ? WithComponent(selector, role) : ForPods(selector);

    internal static Dictionary<string, string> WithComponent(Dictionary<string, string> selector, string component) =>
        new(ForPods(selector), StringComparer.Ordinal) { [Component] = component };

    /// <summary>
    /// The selector of the pods of <paramref name="instance"/>, or of one of its shards. It must never change, because
    /// Kubernetes doesn't allow it.
    /// </summary>
    internal static Dictionary<string, string> Selector(string instance, int? shard = null, string? pool = null)
    {
        var labels = Select("redis", instance, NodeComponent);
        if (shard is { } number)
            labels[Shard] = number.ToString(CultureInfo.InvariantCulture);
        if (pool is not null)
            labels[Pool] = pool;
        return labels;
    }

    /// <summary>
    /// The selector of a Service. AWS' network plugin only lets a pod reach the IP of a Service if the pod's egress
    /// rule matches the Service's own selector, and our rule is <see cref="OwnSelector"/>.
    /// </summary>
    internal static Dictionary<string, string> ForService(IEnumerable<KeyValuePair<string, string>> selector) =>
        ForPods(selector);

    /// <summary>
    /// A selector for a second Service of the same pods. Policies such as the Deployment Safeguards of AKS refuse two
    /// Services with equal selectors.
    /// </summary>
    internal static Dictionary<string, string> WithoutName(IEnumerable<KeyValuePair<string, string>> selector) =>
        new(selector.Where(label => label.Key != Name), StringComparer.Ordinal);

    /// <summary>The same for a third Service.</summary>
    internal static Dictionary<string, string> WithoutComponent(IEnumerable<KeyValuePair<string, string>> selector) =>
        new(selector.Where(label => label.Key != Component), StringComparer.Ordinal);

    /// <summary>These labels, and <see cref="Seed"/>.</summary>
    internal static Dictionary<string, string> WithSeed(Dictionary<string, string> labels) =>
        new(labels, StringComparer.Ordinal) { [Seed] = "true" };

    /// <summary>The selector of the twemproxy pods of <paramref name="instance"/>. It must never change.</summary>
    internal static Dictionary<string, string> ProxySelector(string instance) =>
        Select("twemproxy", instance, ProxyComponent);

    /// <summary>The selector of the Sentinels of <paramref name="instance"/>. It must never change.</summary>
    internal static Dictionary<string, string> SentinelSelector(string instance) =>
        Select("redis-sentinel", instance, SentinelComponent);

    /// <summary>The selector of all pods that RedisInfra has deployed.</summary>
    internal static Dictionary<string, string> OwnSelector() =>
        new(StringComparer.Ordinal) { [ManagedBy] = CommonLabels.Manager };

    /// <summary>The selector of the HAProxy pods of <paramref name="instance"/>. It must never change.</summary>
    internal static Dictionary<string, string> HaProxySelector(string instance) =>
        Select("haproxy", instance, ProxyComponent);

    /// <summary>
    /// The selector of an exporter's pods. The exporter has its own instance label, so nothing that looks for the pods
    /// of a component finds the exporter or waits for it. The selector must never change.
    /// </summary>
    internal static Dictionary<string, string> ExporterSelector(string exporter) =>
        Select("exporter", exporter, "exporter");

    /// <summary>
    /// The labels and the selector of the Jobs of <paramref name="instance"/> with a role: "backup", "restore" or
    /// "POOL-restore". Like an exporter, the Jobs have their own instance label.
    /// </summary>
    internal static Dictionary<string, string> ForJobs(string instance, string role) =>
        ForPods(Select("backup", $"{instance}-{role}", component: role.Split('-')[^1]));

    /// <summary>The labels of an <see cref="NfsVolume"/> that belongs to no deployment.</summary>
    internal static Dictionary<string, string> ForNfsVolume(string name) =>
        ForPods(Select("nfs-volume", name, "volume"));

    /// <summary>The value of the component label of pods that run ZooKeeper.</summary>
    internal const string ZookeeperComponent = "server";

    /// <summary>
    /// The selector of the servers of the ZooKeeper ensemble <paramref name="instance"/>. It must never change.
    /// </summary>
    internal static Dictionary<string, string> ZookeeperSelector(string instance) =>
        Select("zookeeper", instance, ZookeeperComponent);

    /// <summary>
    /// A selector by which the provider finds pods, in the notation of <c>kubectl -l</c>. It never matches pods that
    /// RedisInfra hasn't deployed, although some Helm charts use the same labels.
    /// </summary>
    internal static string Text(IReadOnlyDictionary<string, string> selector) => string.Join(
        ',', ForPods(selector).OrderBy(label => label.Key, StringComparer.Ordinal)
            .Select(label => $"{label.Key}={label.Value}"));

    /// <summary>
    /// The selector of all pods of these instances that run one of these components, in the notation of
    /// <c>kubectl -l</c>.
    /// </summary>
    internal static string Text(IEnumerable<string> instances, params string[] components) =>
        $"{Instance} in ({string.Join(',', instances)}),{Component} in ({string.Join(',', components)}),"
        + Text(OwnSelector());

    /// <summary>The label selector of PVCs with these labels, in the notation of <c>kubectl -l</c>.</summary>
    internal static string PvcSelector(IReadOnlyDictionary<string, string> labels) => string.Join(
        ',', s_pvcLabelKeys.Where(labels.ContainsKey).Select(key => $"{key}={labels[key]}"));

    private static Dictionary<string, string> Select(string name, string instance, string component) =>
        new(StringComparer.Ordinal) { [Name] = name, [Instance] = instance, [Component] = component };
}

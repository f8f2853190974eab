using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The metrics and alerts of a component.</summary>
/// <param name="Sources">The pods with metrics.</param>
/// <param name="Alerts">The alerts, by the component's namespace.</param>
internal sealed record MonitoringSpec(
    ImmutableArray<MetricsSource> Sources, Func<string, ImmutableArray<AlertRule>> Alerts)
{
    /// <summary>The first word in the names of the alerts for volumes and certificates.</summary>
    public string AlertPrefix { get; init; } = "Redis";

    /// <summary>Redis servers, with the route to their exporter.</summary>
    public static MonitoringSpec Servers(string name, MonitoredServers monitored, ExporterRoute route) => new(
        [MetricsSource.Servers(name) with { Route = route, HasAgentMetrics = true }],
        ns =>
        [
            .. OutageAlerts.Create(name, ns, monitored),
            .. RedisAlerts.Create(name, ns, monitored),
            .. MemoryGuardAlerts.Create(name, ns),
            .. FailoverAlerts.Create(name, ns, monitored),
        ]);

    /// <summary>The members of a cluster or a Sentinel set.</summary>
    public static MonitoringSpec Members(
        RedisScope scope, IRedisServer server, IReadOnlyList<string> pods, int masters, bool isCluster)
    {
        var monitored = new MonitoredServers(
            pods.Count, masters, isCluster, IsPersistent: !server.Args.Persistence.IsNone);
        return Servers(scope.Name, monitored, Exporter.Route(scope, pods, scope.Domain))
            .WithVolumes(MonitoringResources.DataPvcs(server.Args.Storage, pods));
    }

    /// <summary>Adds the metrics and alerts of other pods of the same component.</summary>
    public MonitoringSpec And(MonitoringSpec other) => this with
    {
        Sources = Sources.AddRange(other.Sources),
        Alerts = ns => Alerts(ns).AddRange(other.Alerts(ns)),
    };

    /// <summary>Adds the alert for volumes that fill up; nothing if there are no PVCs.</summary>
    /// <param name="pvcs">The names of the PVCs, or regular expressions for them.</param>
    public MonitoringSpec WithVolumes(IReadOnlyList<string> pvcs) =>
        pvcs.Count == 0 ? this : WithAlert(ns => KubernetesAlerts.Volumes(AlertPrefix, ns, pvcs));

    /// <summary>Adds the alert for a Certificate of cert-manager.</summary>
    public MonitoringSpec WithCertificate(string name) =>
        WithAlert(ns => KubernetesAlerts.Certificate(AlertPrefix, ns, name));

    public MonitoringSpec WithAlert(Func<string, AlertRule> alert) =>
        this with { Alerts = ns => Alerts(ns).Add(alert(ns)) };
}

/// <summary>The properties of Redis servers that decide which alerts they get.</summary>
/// <param name="Members">The declared number of servers.</param>
/// <param name="Masters">How many of them are masters.</param>
/// <param name="IsCluster">Whether they form a Redis Cluster.</param>
/// <param name="IsPersistent">Whether the servers write their data to a volume.</param>
internal sealed record MonitoredServers(int Members, int Masters, bool IsCluster, bool IsPersistent)
{
    public bool HasReplicas => Members > Masters;
}

namespace RedisInfra.Components;

/// <summary>The properties of Redis servers that decide which alerts they get.</summary>
/// <param name="Members">The declared number of servers.</param>
/// <param name="IsCluster">Whether they form a Redis Cluster.</param>
/// <param name="HasReplicas">Whether masters have replicas.</param>
/// <param name="IsPersistent">Whether the servers write their data to a volume.</param>
internal sealed record MonitoredServers(int Members, bool IsCluster, bool HasReplicas, bool IsPersistent);

/// <summary>An alert of Prometheus.</summary>
/// <param name="Name">The name of the alert.</param>
/// <param name="Expression">A PromQL expression that returns a result if something is wrong.</param>
/// <param name="For">The time for which the result must exist.</param>
/// <param name="Severity">A value of <see cref="AlertSeverity"/>.</param>
/// <param name="Summary">The problem in one line.</param>
/// <param name="Description">The explanation, and what to do.</param>
internal sealed record AlertRule(
    string Name, string Expression, string For, string Severity, string Summary, string Description);

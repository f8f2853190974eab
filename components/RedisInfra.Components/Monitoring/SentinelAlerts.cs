using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The alerts for Sentinels.</summary>
internal static class SentinelAlerts
{
    /// <summary>The name of the pod, which Prometheus inserts.</summary>
    private const string Pod = "{{ $labels.pod }}";

    /// <param name="name">The name of the component.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="series">The PromQL selector of the Sentinels' metrics.</param>
    /// <param name="declared">The declared number of Sentinels.</param>
    /// <param name="needed">The number of Sentinels that a failover needs.</param>
    public static ImmutableArray<AlertRule> Create(string name, string ns, string series, int declared, int needed) =>
        [.. Sentinels(name, ns, series, declared, needed), .. Master(name, ns, series)];

    private static IEnumerable<AlertRule> Sentinels(string name, string ns, string series, int declared, int needed) =>
    [
        new(
            "RedisSentinelDown", $"redis_up{series} == 0 or count by (job) (up{series}) < {declared}", "5m",
            AlertSeverity.Warning,
            $"A Sentinel of {name} is missing or doesn't answer",
            $"The other Sentinels continue without it. redisinfra status -n {ns} names the pod and the cause."),
        new(
            "RedisSentinelNotScraped", $"up{series} == 0", "5m", AlertSeverity.Warning,
            $"The exporter of the Sentinel {Pod} can't be reached",
            $"There are no metrics of this Sentinel. Look at kubectl -n {ns} describe deployment {name}-exporter: its "
                + "pod may be failing, or metricsClients may not name Prometheus."),
        new(
            "RedisSentinelTooFew", $"redis_sentinel_master_ok_sentinels{series} < {needed}", "1m",
            AlertSeverity.Warning,
            $"The Sentinel in pod {Pod} sees {{{{ $value }}}} Sentinels of {name} including itself, but needs {needed}",
            "If the master fails now, there is no failover. Make sure that the Sentinels' pods run: kubectl "
                + $"-n {ns} get pods -l app.kubernetes.io/name=redis-sentinel,app.kubernetes.io/instance={name}."),
    ];

    private static IEnumerable<AlertRule> Master(string name, string ns, string series) =>
    [
        // If the master itself is down, RedisDown pages.
        new(
            "RedisSentinelMasterDown",
            $"count by (job) ({OutageAlerts.ServingMasters(MetricsSource.Servers(name).Series(name, ns))}) "
                + $"unless on () redis_sentinel_master_status{series} == 1",
            "2m", AlertSeverity.Critical,
            $"No Sentinel of {name} reaches the master",
            "The master runs, but clients can't find it, and it can't fail over. The Sentinels are down, are cut off, "
                + $"or monitor another server. redisinfra status -n {ns} names the cause."),
        new(
            "RedisSentinelsDisagree",
            $"count by (job) (count by (job, master_address) (redis_sentinel_master_status{series})) > 1",
            "5m", AlertSeverity.Critical,
            $"The Sentinels of {name} monitor different masters",
            "Clients may write to different servers. A Sentinel was disconnected, or monitors an old master. "
                + $"redisinfra up repairs this if possible, and kubectl -n {ns} logs POD -c sentinel shows which "
                + "master each Sentinel monitors."),
    ];
}

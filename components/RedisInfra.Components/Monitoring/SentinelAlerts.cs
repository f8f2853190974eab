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
    /// <param name="needed">The number of Sentinels that a failover needs: the quorum or a majority, whichever is
    /// larger.</param>
    public static ImmutableArray<AlertRule> Create(string name, string ns, string series, int needed) =>
    [
        new(
            "RedisSentinelDown", $"redis_up{series} == 0", "1m", AlertSeverity.Warning,
            $"The Sentinel in pod {Pod} doesn't answer",
            "The other Sentinels continue without it. It waits for a master to monitor, or hangs. Look at kubectl "
                + $"-n {ns} logs {Pod} -c sentinel."),
        new(
            "RedisSentinelNotScraped", $"up{series} == 0", "5m", AlertSeverity.Warning,
            $"The exporter of the Sentinel {Pod} can't be reached",
            $"There are no metrics of this Sentinel. Look at kubectl -n {ns} describe deployment {name}-exporter: its "
                + "pod may be failing, or metricsClients may not name Prometheus."),
        new(
            "RedisSentinelMasterDown", $"redis_sentinel_master_status{series} == 0", "1m", AlertSeverity.Critical,
            $"The Sentinel in pod {Pod} doesn't reach the master of {name}",
            "If the other Sentinels don't reach it either, writes fail and no replica has taken over. Look at "
                + $"kubectl -n {ns} get pods -l app.kubernetes.io/instance={name} and at redisinfra status. The "
                + "Sentinel's log shows why there was no failover."),
        new(
            "RedisSentinelTooFew", $"redis_sentinel_master_ok_sentinels{series} < {needed}", "1m",
            AlertSeverity.Critical,
            $"The Sentinel in pod {Pod} sees {{{{ $value }}}} Sentinels of {name} including itself, but needs {needed}",
            "If the master fails now, there is no failover. Make sure that the Sentinels' pods run: kubectl "
                + $"-n {ns} get pods -l app.kubernetes.io/name=redis-sentinel,app.kubernetes.io/instance={name}."),
        new(
            "RedisSentinelsDisagree", $"count(count by (master_address) (redis_sentinel_master_status{series})) > 1",
            "5m", AlertSeverity.Critical,
            $"The Sentinels of {name} monitor different masters",
            "Clients may write to different servers. A Sentinel was disconnected, or monitors an old master. "
                + $"redisinfra up repairs this if possible, and kubectl -n {ns} logs POD -c sentinel shows which "
                + "master each Sentinel monitors."),
    ];
}

using RedisInfra.Contract.Events;

namespace RedisInfra.Components;

/// <summary>
/// The alerts for failovers. They use the time of a pod's last failover, because the increase of a counter would miss a
/// failover that happens before Prometheus has first read the pod.
/// </summary>
internal static class FailoverAlerts
{
    /// <summary>The alerts; none for servers without replicas.</summary>
    public static IEnumerable<AlertRule> Create(string name, string ns, MonitoredServers monitored)
    {
        if (!monitored.HasReplicas)
            yield break;

        yield return new(
            "RedisAwaitsMaster", $"{AgentMetrics.AwaitsMaster}{MetricsSource.AgentSeries(name, ns)} == 1", "0m",
            AlertSeverity.Critical, "The master of pod {{ $labels.pod }} is absent, and no replica may replace it",
            $"The replica lacks keys that the master has. redisinfra status -n {ns} says what is missing, and how "
                + "to give it up. Bringing the master back loses nothing.");

        var lastFailover = AgentMetrics.LastFailover + MetricsSource.AgentSeries(name, ns);
        yield return new(
            "RedisFailover", $"time() - max by (namespace, pod) (max_over_time({lastFailover}[15m])) < 900", "0m",
            AlertSeverity.Warning, "Pod {{ $labels.pod }} was promoted, because its master had failed",
            "The last writes to the old master may be lost. redisinfra events shows when and why the master failed, "
                + "and redisinfra status shows whether the old master is back as a replica.");

        // Each failover is a series of its own for 10 minutes, and is remembered for 50 more, even if its pod is gone.
        var failovers = $"count_values by (namespace, pod) (\"at\", {lastFailover} > time() - 600)";
        var inLastHour = $"max_over_time(({failovers})[50m:30s])";

        // A node that fails causes one failover in each of many shards, and that is no repetition.
        var withShard = $"label_replace({inLastHour}, \"shard\", \"$1\", \"pod\", \"(.+)-[0-9]+\")";
        yield return new(
            "RedisFailsOverOften", $"count by (namespace, shard) ({withShard}) >= 3", "0m", AlertSeverity.Warning,
            "{{ $labels.shard }} has had {{ $value }} failovers within an hour",
            "Each failover can lose writes. redisinfra events shows the causes. Look for containers that were "
                + "OOMKilled, for slow commands, and for an unreliable node or network.");
    }
}

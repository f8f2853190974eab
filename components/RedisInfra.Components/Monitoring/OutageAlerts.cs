using RedisInfra.Contract.Events;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Components;

/// <summary>The alerts for keys that no Redis server serves. All of them page.</summary>
internal static class OutageAlerts
{
    /// <param name="name">The name of the component.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="monitored">The properties of its servers.</param>
    public static IEnumerable<AlertRule> Create(string name, string ns, MonitoredServers monitored)
    {
        var series = MetricsSource.Servers(name).Series(name, ns);
        var isDown = monitored switch
        {
            { IsCluster: true } => IsClusterDown(series),
            { HasReplicas: true } => $"{CountOrZero(ServingMasters(series), series)} == 0",
            _ => IsSingleServerDown(series, monitored.Members),
        };
        yield return new(
            "RedisDown", isDown, "1m", AlertSeverity.Critical,
            $"{name} has no working master for some or all of its keys",
            "Clients get errors. A master is down, loads its data or hangs, and no replica has replaced it. "
                + $"redisinfra status -n {ns} names the pods and the cause.");

        // The exporter may fail alone, or with the node of one replica. The agents then still report the masters.
        var masterAgents = MetricsSource.Narrow(MetricsSource.AgentSeries(name, ns), "role=\"master\"");
        var hasAllMasters = $"sum({AgentMetrics.Role}{masterAgents}) >= {monitored.Masters}";
        yield return new(
            "RedisNoMetrics", $"absent(redis_up{series}) unless on () {hasAllMasters}", "5m", AlertSeverity.Critical,
            $"Prometheus has no sign that {name} is serving",
            $"Its pods are down or pending, or Prometheus can't reach them. If redisinfra status -n {ns} is ok, check "
                + "monitoring.labels and metricsClients.");

        if (monitored is not { IsCluster: false, HasReplicas: true })
            yield break;
        yield return new(
            "RedisSeveralMasters", $"count by (job) ({ServingMasters(series)}) > 1", "5m", AlertSeverity.Critical,
            $"{name} has {{{{ $value }}}} masters",
            $"Clients of the wrong master get errors, or lose their writes. redisinfra status -n {ns} names the pods.");
    }

    /// <summary>The masters that serve. A server that loads its data answers the exporter, but no client.</summary>
    public static string ServingMasters(string series) =>
        $"(redis_instance_info{MetricsSource.Narrow(series, "role=\"master\"")} "
        + $"unless on (pod) redis_loading_dump_file{series} == 1)";

    /// <summary>
    /// Only the reports of masters count, because a replica that is cut off, or a member that hasn't joined yet, also
    /// reports that the cluster is down. The cluster's own size counts, because a new shard has no slots at first.
    /// </summary>
    private static string IsClusterDown(string series)
    {
        var servedSlots = $"redis_cluster_slots_assigned{series} - redis_cluster_slots_fail{series}";
        var seesAllSlots = $"({servedSlots} == {SlotRange.SlotCount} and redis_cluster_state{series} == 1)";
        var working = CountOrZero($"{ServingMasters(series)} and on (pod) {seesAllSlots}", series);

        // If no member knows the size, any number above zero will do.
        var needed = $"(max by (job) (redis_cluster_size{series}) > 0 or count by (job) (redis_up{series}))";
        return $"{working} < {needed}";
    }

    /// <summary>
    /// A pod is missing if it has no metrics while others have. It gets more time than one that doesn't serve, because
    /// Prometheus may take minutes to load the new number of pods after a scale-in.
    /// </summary>
    private static string IsSingleServerDown(string series, int servers)
    {
        var isNotServing = $"redis_up{series} unless on (pod) {ServingMasters(series)}";
        var recentPods = $"count by (job) (max by (job, pod) (max_over_time(redis_up{series}[4m])))";
        var isMissing = $"{recentPods} < {servers} and on (job) redis_up{series}";
        return $"({isNotServing}) or ({isMissing})";
    }

    /// <summary>The number of results. If the exporter doesn't answer, the number is unknown, and not zero.</summary>
    private static string CountOrZero(string results, string series) =>
        $"(count by (job) ({results}) or 0 * count by (job) (redis_up{series}))";
}

using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Components;

/// <summary>The alerts for Redis servers.</summary>
internal static class RedisAlerts
{
    private const string Critical = AlertSeverity.Critical;
    private const string Warning = AlertSeverity.Warning;
    private const int LagLimitBytes = 1024 * 1024;

    /// <summary>The name of the pod, which Prometheus inserts.</summary>
    private const string Pod = "{{ $labels.pod }}";

    /// <param name="name">The name of the component.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="monitored">The properties of its servers.</param>
    public static ImmutableArray<AlertRule> Create(string name, string ns, MonitoredServers monitored)
    {
        var series = MetricsSource.Servers(name).Series(name, ns);
        IEnumerable<AlertRule> rules = [.. Servers(name, ns, series, monitored.Members)];
        if (monitored.IsPersistent)
            rules = rules.Append(Persistence(ns, series));
        if (monitored.IsCluster)
            rules = rules.Concat(Cluster(name, ns, series));
        if (monitored.HasReplicas)
            rules = rules.Concat(Replication(ns, series)).Concat(ReplicationLoad(ns, series));
        return [.. rules];
    }

    private static IEnumerable<AlertRule> Servers(string name, string ns, string series, int members) =>
    [
        new(
            "RedisDown", $"redis_up{series} == 0", "1m", Critical,
            $"Redis in pod {Pod} doesn't answer",
            "The exporter gets no answer: Redis is down, loads data or hangs, or its password was changed "
                + $"by hand. Look at kubectl -n {ns} logs {Pod} -c redis, and at the events of the pod."),
        new(
            "RedisNotScraped", $"up{series} == 0", "5m", Warning,
            $"The exporter of pod {Pod} can't be reached",
            $"There are no metrics of this server. Look at kubectl -n {ns} describe deployment {name}-exporter: its "
                + "pod may be failing, or metricsClients may not name Prometheus."),
        new(
            "RedisMembersMissing", $"(count(redis_up{series} == 1) or vector(0)) < {members}", "5m", Critical,
            $"{name} has fewer than {members} servers that answer",
            $"Look at kubectl -n {ns} get pods -l app.kubernetes.io/instance={name}: pending pods wait for a node or a "
                + "volume, and the logs of restarting pods show the reason. If all pods are ready, Prometheus can't "
                + "read their metrics."),
        new(
            "RedisMemoryNearlyFull",
            $"redis_memory_used_bytes{series} / (redis_memory_max_bytes{series} > 0) > 0.9", "5m", Warning,
            $"Redis in pod {Pod} uses {{{{ $value | humanizePercentage }}}} of maxmemory",
            "When the memory is full, writes fail or keys are evicted, depending on maxmemory-policy. Increase "
                + "resources.memory, add shards, or store less data."),
        new(
            "RedisRefusesWrites", $"increase(redis_errors_total{series[..^1]},err=\"OOM\"}}[5m]) > 0", "0m", Critical,
            $"Redis in pod {Pod} refuses writes, because its memory is full",
            "It has reached maxmemory, and maxmemory-policy evicts none of its keys. Increase resources.memory, add "
                + "shards, or store less data."),
        new(
            "RedisRejectedConnections", $"increase(redis_rejected_connections_total{series}[5m]) > 0", "0m", Critical,
            $"Redis in pod {Pod} rejects clients",
            "It has as many clients as maxclients allows. Look for clients that don't close their connections "
                + "(CLIENT LIST), or increase maxclients below config."),
    ];

    private static AlertRule Persistence(string ns, string series) => new(
        "RedisPersistenceFailing",
        $"redis_rdb_last_bgsave_status{series} == 0 or redis_aof_last_write_status{series} == 0 "
            + $"or redis_aof_last_bgrewrite_status{series} == 0",
        "1m", Critical,
        $"Redis in pod {Pod} can't write its data to its volume",
        "Redis refuses writes, and a crash would lose data. The volume may be full or missing, or there may be too "
            + $"little memory for a fork. Look at kubectl -n {ns} logs {Pod} -c redis, and at the PVC.");

    private static IEnumerable<AlertRule> Cluster(string name, string ns, string series) =>
    [
        new(
            "RedisClusterDown", $"redis_cluster_state{series} == 0", "1m", Critical,
            $"Pod {Pod} reports that the cluster {name} is down",
            "It refuses commands: a shard has no master, or the pod reaches too few others. redisinfra status and "
                + "redisinfra cluster check show the problem, and redisinfra up repairs it if possible."),
        new(
            "RedisClusterSlotsUnserved",
            $"redis_cluster_slots_assigned{series} < {SlotRange.SlotCount} or redis_cluster_slots_fail{series} > 0",
            "1m", Critical,
            $"Pod {Pod} reports slots of {name} that no server serves",
            "The keys in these slots can't be reached. Make sure that the pods of all shards run "
                + $"(kubectl -n {ns} get pods -l app.kubernetes.io/instance={name}). If slots have no owner, use "
                + "redisinfra cluster repair."),
    ];

    private static IEnumerable<AlertRule> Replication(string ns, string series) =>
    [
        new(
            "RedisReplicationBroken", $"redis_master_link_up{series} == 0", "2m", Warning,
            $"The replica in pod {Pod} has no connection to its master",
            "It gets no writes, so a failover to it would lose data. Look at the logs of both servers "
                + $"(kubectl -n {ns} logs {Pod} -c redis). Possible reasons are the network, or a copy that is larger "
                + "than the master's client-output-buffer-limit for replicas."),
        new(
            "RedisReplicationLagging", $"redis_connected_slave_lag_seconds{series} > 10", "2m", Warning,
            $"A replica of the master in pod {Pod} is {{{{ $value }}}} s behind",
            "A failover now would lose these writes. The replica's node or network is too slow, or a long command "
                + "blocks the replica (SLOWLOG GET)."),
        new(
            "RedisNoFailoverTarget",
            $"redis_connected_slaves{series} == 0 and on (namespace, pod) redis_instance_info"
                + series.Replace("}", ",role=\"master\"}", StringComparison.Ordinal),
            "5m", Critical,
            $"The master in pod {Pod} has no replica",
            "If the master fails, no server can take over, and its keys are lost or unreachable until it returns. Look "
                + $"at the pods of its replicas: kubectl -n {ns} get pods."),
    ];

    private static IEnumerable<AlertRule> ReplicationLoad(string ns, string series)
    {
        // A replica that acknowledges each second has no lag in seconds, however many bytes it is behind.
        var lagBytes = $"(redis_master_repl_offset{series} - on (namespace, pod) group_right () "
            + $"redis_connected_slave_offset_bytes{series[..^1]},slave_state=\"online\"}})";
        // A start and a rollout each cost one full synchronization for each replica.
        var usualSyncs = $"2 * clamp_min(redis_connected_slaves{series}, 1) + 1";
        return
        [
            new(
                "RedisReplicationLagGrowing", $"{lagBytes} > {LagLimitBytes} and delta({lagBytes}[5m:30s]) > 0", "5m",
                Warning, $"A replica of the master in pod {Pod} falls further and further behind",
                "A failover now would lose these writes, and the master will disconnect the replica. Give the replica "
                    + "more CPU or a faster network, or add shards."),
            new(
                "RedisFullSyncsRepeating", $"increase(redis_replica_resyncs_full{series}[30m]) > {usualSyncs}", "0m",
                Warning, $"The master in pod {Pod} copies all of its data to replicas again and again",
                "Usually the writes during a copy exceed client-output-buffer-limit for replicas. Look at kubectl "
                    + $"-n {ns} logs {Pod} -c redis. Increase resources.memory, or that limit below config."),
            new(
                "RedisWritesLackReplicas", $"rate(redis_errors_total{series[..^1]},err=\"NOREPLICAS\"}}[2m]) > 0",
                "3m", Critical, $"The master in pod {Pod} refuses writes, because it is fenced or lacks replicas",
                $"Look at the nodes and at the other pods (kubectl -n {ns} get pods), and at redisinfra status."),
        ];
    }
}

namespace RedisInfra.Components;

/// <summary>The alerts for Redis servers, except those in <see cref="OutageAlerts"/>.</summary>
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
    public static IEnumerable<AlertRule> Create(string name, string ns, MonitoredServers monitored)
    {
        var series = MetricsSource.Servers(name).Series(name, ns);
        List<AlertRule> rules = [.. Servers(name, ns, series), NearlyFull(series), RefusedWrites(series)];
        if (monitored.IsPersistent)
            rules.Add(Persistence(ns, series));
        if (!monitored.HasReplicas)
            return rules;

        rules.Add(MemberDown(name, ns, series, monitored.Members));
        return [.. rules, .. Replication(ns, series), .. ReplicationLoad(ns, series)];
    }

    private static IEnumerable<AlertRule> Servers(string name, string ns, string series) =>
    [
        new(
            "RedisNotScraped", $"up{series} == 0", "5m", Warning,
            $"The exporter of pod {Pod} can't be reached",
            $"There are no metrics of this server. Look at kubectl -n {ns} describe deployment {name}-exporter: its "
                + "pod may be failing, or metricsClients may not name Prometheus."),
        new(
            "RedisRejectedConnections", $"increase(redis_rejected_connections_total{series}[5m]) > 0", "0m", Critical,
            $"Redis in pod {Pod} rejects clients",
            "It has as many clients as maxclients allows. Look for clients that don't close their connections "
                + "(CLIENT LIST), or increase maxclients below config."),
    ];

    /// <summary>
    /// The same rule as in <see cref="Model.Servers.FullMemory"/>. The running server reports its policy, so a policy
    /// that was changed by hand counts too.
    /// </summary>
    private static AlertRule NearlyFull(string series)
    {
        var used = $"(redis_memory_used_bytes{series} - redis_mem_not_counted_for_eviction_bytes{series})";
        var fill = $"{used} / (redis_memory_max_bytes{series} > 0)";
        var hasExpiringKeys = $"redis_db_keys_expiring{series} > 0";
        var canEvict = $"({HasPolicy("allkeys")} or ({HasPolicy("volatile")} and on (pod) {hasExpiringKeys}))";
        return new(
            "RedisMemoryNearlyFull", $"{fill} > 0.9 and on (pod) {Masters(series)} unless on (pod) {canEvict}", "5m",
            Warning, $"Redis in pod {Pod} uses {{{{ $value | humanizePercentage }}}} of maxmemory",
            "Its maxmemory-policy evicts none of its keys, so writes will fail when the memory is full. Increase "
                + "resources.memory, or store less data.");

        string HasPolicy(string prefix) =>
            $"redis_instance_info{MetricsSource.Narrow(series, $"maxmemory_policy=~\"{prefix}-.+\"")}";
    }

    /// <summary>Replicas don't count, because one that can't save also answers each PING with MISCONF.</summary>
    private static AlertRule RefusedWrites(string series)
    {
        var errors = $"redis_errors_total{MetricsSource.Narrow(series, "err=~\"OOM|MISCONF\"")}";

        // A counter of errors only exists after its first error, which increase() therefore misses.
        var areFirstErrors = $"({errors} unless {errors} offset 5m) and on (pod) redis_up{series} offset 5m == 1";
        return new(
            "RedisRefusesWrites", $"(increase({errors}[5m]) > 0 or ({areFirstErrors})) and on (pod) {Masters(series)}",
            "1m", Critical, $"Redis in pod {Pod} refuses writes with {{{{ $labels.err }}}}",
            "With OOM, its memory is full: increase resources.memory. With MISCONF, it can't write to its volume, "
                + "which is usually full: increase the size below storage.");
    }

    private static AlertRule Persistence(string ns, string series) => new(
        "RedisPersistenceFailing",
        $"redis_rdb_last_bgsave_status{series} == 0 or redis_aof_last_write_status{series} == 0 "
            + $"or redis_aof_last_bgrewrite_status{series} == 0",
        "1m", Warning,
        $"Redis in pod {Pod} can't write its data to its volume",
        "A crash would lose data, and Redis may refuse writes. The volume may be full or missing, or there may be too "
            + $"little memory for a fork. Look at kubectl -n {ns} logs {Pod} -c redis, and at the PVC.");

    /// <summary>A pod without an address has no metrics, so it is only missing from their number.</summary>
    private static AlertRule MemberDown(string name, string ns, string series, int members) => new(
        "RedisMemberDown", $"redis_up{series} == 0 or count by (job) (up{series}) < {members}", "5m", Warning,
        $"A member of {name} is missing or doesn't answer",
        $"Another failure may cause an outage. redisinfra status -n {ns} names the pod and the cause.");

    private static string Masters(string series) => OutageAlerts.ServingMasters(series);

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
            $"redis_connected_slaves{series} == 0 and on (pod) {Masters(series)}", "5m", Warning,
            $"The master in pod {Pod} has no replica",
            "If the master fails, no server can take over, and its keys are lost or unreachable until it returns. Look "
                + $"at the pods of its replicas: kubectl -n {ns} get pods."),
    ];

    private static IEnumerable<AlertRule> ReplicationLoad(string ns, string series)
    {
        // A replica that acknowledges each second has no lag in seconds, however many bytes it is behind.
        var lagBytes = $"(redis_master_repl_offset{series} - on (namespace, pod) group_right () "
            + $"redis_connected_slave_offset_bytes{MetricsSource.Narrow(series, "slave_state=\"online\"")})";
        // A start and a rollout each cost one full synchronization for each replica.
        var usualSyncs = $"2 * clamp_min(redis_connected_slaves{series}, 1) + 1";
        var refusedWrites = $"redis_errors_total{MetricsSource.Narrow(series, "err=\"NOREPLICAS\"")}";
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
                "RedisWritesLackReplicas", AlertRule.IsRising(refusedWrites), "3m", Critical,
                $"The master in pod {Pod} refuses writes, because it is fenced or lacks replicas",
                $"Look at the nodes and at the other pods (kubectl -n {ns} get pods), and at redisinfra status."),
        ];
    }
}

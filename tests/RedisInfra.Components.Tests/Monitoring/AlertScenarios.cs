using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;
using static RedisInfra.Components.Tests.Monitoring.SimulatedMetrics;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Something that happens to a healthy deployment, and all alerts that fire because of it.</summary>
/// <param name="Pages">The critical alerts, separated by spaces.</param>
/// <param name="Warns">The warnings, separated by spaces.</param>
internal sealed record AlertScenario(
    string Name, Func<SimulatedMetrics, SimulatedMetrics> Change, string Pages = "", string Warns = "");

/// <summary>The scenarios of each topology.</summary>
internal static class AlertScenarios
{
    private const string Used = "redis_memory_used_bytes";
    private const string LastSuccess = "kube_cronjob_status_last_successful_time";
    private const string Renewal = "certmanager_certificate_renewal_timestamp_seconds";
    private const string FreeBytes = "kubelet_volume_stats_available_bytes";
    private const string MasterStatus = "redis_sentinel_master_status";

    /// <summary>A counter that rises in one minute only.</summary>
    private const string Once = "0 7x60";

    private static readonly AlertScenario s_healthy = new("nothing happens", m => m);

    private static readonly AlertScenario[] s_standalone =
    [
        s_healthy,
        new("the server is down", m => m.Stop("cache-0"), Pages: "RedisDown"),
        new("the server restarts quickly", m => m.Set("redis_loading_dump_file", "1 0x60")),
        new("the server was made a replica", m => m.Become("cache-0", "slave"), Pages: "RedisDown"),
        new("the server keeps loading", m => m.Set("redis_loading_dump_file", 1), Pages: "RedisDown"),
        new("the pod is pending", m => m.Remove("cache-0"), Pages: "RedisNoMetrics"),
        new("the exporter is down", m => m.FailScrapes("-metrics"), Warns: "RedisNotScraped"),
        new("the exporter and the server are down", m => m.Stop("cache-0").FailScrapes("-metrics"),
            Pages: "RedisNoMetrics", Warns: "RedisNotScraped"),
        new("clients are rejected", m => m.Set("redis_rejected_connections_total", Rising),
            Pages: "RedisRejectedConnections"),
        new("a snapshot fails", m => m.Set("redis_rdb_last_bgsave_status", 0), Warns: "RedisPersistenceFailing"),
        new("the disk is full", m => m.Set("redis_aof_last_write_status", 0).Errors("cache-0", "MISCONF", Rising),
            Pages: "RedisRefusesWrites", Warns: "RedisPersistenceFailing"),
        new("a client sends wrong commands", m => m.Errors("cache-0", "WRONGTYPE", Rising)),
        new("the volume fills up", m => m.Set(FreeBytes, 10), Warns: "RedisVolumeFillingUp"),
        new("the certificate isn't renewed", m => m.Set(Renewal, 600), Warns: "RedisCertificateNotRenewed"),
    ];

    private static readonly AlertScenario[] s_memory =
    [
        new("noeviction is nearly full", m => m.Set(Used, 95), Warns: "RedisMemoryNearlyFull"),
        new("noeviction is full", m => m.Set(Used, 100).Errors("cache-0", "OOM", Rising),
            Pages: "RedisRefusesWrites", Warns: "RedisMemoryNearlyFull"),
        new("the first refused writes are the last", m => m.Errors("cache-0", "OOM", 7), Pages: "RedisRefusesWrites"),
        new("buffers don't count", m => m.Set(Used, 95).Set("redis_mem_not_counted_for_eviction_bytes", 20)),
        new("allkeys-lru evicts", m => Full(m, "allkeys-lru")),
        new("allkeys-lfu refuses writes", m => Full(m, "allkeys-lfu").Errors("cache-0", "OOM", Rising),
            Pages: "RedisRefusesWrites"),
        new("volatile-lru evicts", m => Full(m, "volatile-lru").Set("redis_db_keys_expiring", 500)),
        new("volatile-ttl has no key to evict", m => Full(m, "volatile-ttl"), Warns: "RedisMemoryNearlyFull"),
        new("noeviction has keys with a TTL", m => m.Set(Used, 95).Set("redis_db_keys_expiring", 500),
            Warns: "RedisMemoryNearlyFull"),
        new("the guard slows writers", m => m.Set(GuardMetrics.SlowedSeconds, "30+30x60"), Warns: "RedisWritersSlowed"),
        new("the guard gives up saves", m => m.Set(GuardMetrics.SavesGivenUp, Rising), Warns: "RedisSavesGivenUp"),
        new("the guard acts once",
            m => m.Set(GuardMetrics.SavesGivenUp, 1).Set(GuardMetrics.SlowedSeconds, Once)),
    ];

    private static readonly AlertScenario[] s_backups =
    [
        new("backups fail", m => m.SetForCronJob(LastSuccess, "cache-backup", 540), Warns: "RedisBackupOverdue"),
        new("a backup is held", m => m.SetForCronJob(LastSuccess, "cache-backup-hold", 540), Warns: "RedisKeysDropped"),
        new("test restores fail",
            m => m.SetForCronJob(LastSuccess, "cache-backup-test", 540).FailJob("cache-backup-test-1"),
            Warns: "RedisRestoreTestFailed RedisRestoreTestOverdue"),
        new("a test restore has passed since", m => m.FailJob("cache-backup-test-1")),
        new("backups are suspended", m => m.Set("kube_cronjob_spec_suspend", 1), Warns: "RedisBackupSuspended"),
        new("kube-state-metrics is down", m => m.Set("kube_cronjob_created", Gone), Warns: "RedisBackupNotWatched"),
    ];

    private static readonly AlertScenario[] s_sentinel =
    [
        s_healthy,
        new("a replica is down", m => m.Stop("cache-2"), Warns: "RedisMemberDown"),
        new("a replica is pending", m => m.Remove("cache-2"), Warns: "RedisMemberDown"),
        new("a replica restarts", m => m.Set("redis_up", "0 0 1x60", "cache-2")),
        new("the node of a replica and the exporter fails", m => m.FailScrapes("-metrics").Remove("cache-2"),
            Warns: "RedisMemberDown RedisNotScraped RedisSentinelNotScraped"),
        new("all replicas are down", m => m.Stop("cache-1", "cache-2").Set("redis_connected_slaves", 0),
            Warns: "RedisMemberDown RedisNoFailoverTarget"),
        new("a replica replaces the master",
            m => m.Stop("cache-0").Become("cache-1", "master").Set(AgentMetrics.LastFailover, 600, "cache-1"),
            Warns: "RedisFailover RedisMemberDown"),
        new("a switchover", m => m.Become("cache-0", "slave").Become("cache-1", "master")),
        new("failovers repeat", m => m.Set(AgentMetrics.LastFailover, "600x9 1200x9 1800x40", "cache-0"),
            Warns: "RedisFailover RedisFailsOverOften"),
        new("no replica is promoted", m => m.Stop("cache-0").Set(MasterStatus, 0),
            Pages: "RedisDown", Warns: "RedisMemberDown"),
        new("no replica may be promoted",
            m => m.Stop("cache-0").Set(MasterStatus, 0).Set(AgentMetrics.AwaitsMaster, 1, "cache-1"),
            Pages: "RedisAwaitsMaster RedisDown", Warns: "RedisMemberDown"),
        new("there are two masters", m => m.Become("cache-1", "master"), Pages: "RedisSeveralMasters"),
        new("all pods are gone", m => m.RemoveAllPods(), Pages: "RedisNoMetrics"),
        new("the master is fenced", m => m.Errors("cache-0", "NOREPLICAS", Rising), Pages: "RedisWritesLackReplicas"),
        new("the master is fenced for a moment", m => m.Errors("cache-0", "NOREPLICAS", Once)),
        new("a replica's disk is full",
            m => m.Set("redis_aof_last_write_status", 0, "cache-1").Errors("cache-1", "MISCONF", Rising),
            Warns: "RedisPersistenceFailing"),
        new("a replica uses more memory", m => m.Set(Used, 95, "cache-1")),
        new("a replica has no link", m => m.Set("redis_master_link_up", 0, "cache-1"), Warns: "RedisReplicationBroken"),
        new("a replica lags", m => m.Set("redis_connected_slave_lag_seconds", 20), Warns: "RedisReplicationLagging"),
        new("a replica falls behind", m => m.Set("redis_master_repl_offset", "0+2000000x60"),
            Warns: "RedisReplicationLagGrowing"),
        new("full syncs repeat", m => m.Set("redis_replica_resyncs_full", Rising), Warns: "RedisFullSyncsRepeating"),
        new("each replica syncs once", m => m.Set("redis_replica_resyncs_full", 2)),
        new("one proxy is down", m => m.Set("kube_deployment_status_replicas_available", 1)),
        new("all proxies are down", m => m.Set("kube_deployment_status_replicas_available", 0),
            Pages: "RedisProxiesDown"),
    ];

    private static readonly AlertScenario[] s_sentinels =
    [
        new("a Sentinel is down", m => m.Stop("cache-sentinel-0"), Warns: "RedisSentinelDown"),
        new("a Sentinel is pending", m => m.Remove("cache-sentinel-0"), Warns: "RedisSentinelDown"),
        new("two Sentinels are down",
            m => m.Set("redis_sentinel_master_ok_sentinels", 1).Stop("cache-sentinel-0", "cache-sentinel-1"),
            Warns: "RedisSentinelDown RedisSentinelTooFew"),
        new("one Sentinel doesn't reach the master", m => m.Set(MasterStatus, 0, "cache-sentinel-0")),
        new("no Sentinel reaches the master", m => m.Set(MasterStatus, 0), Pages: "RedisSentinelMasterDown"),
        new("all Sentinels are gone", m => m.Remove("cache-sentinel-0", "cache-sentinel-1", "cache-sentinel-2"),
            Pages: "RedisSentinelMasterDown"),
        new("a Sentinel names another master",
            m => m.Set(MasterStatus, Gone, "cache-sentinel-0")
                .Begin(MasterStatus, "cache-sentinel-0", "master_address=\"second\"", 1),
            Pages: "RedisSentinelsDisagree"),
    ];

    private static readonly AlertScenario[] s_cluster =
    [
        s_healthy,
        new("a replica is down", m => m.Stop("cache-0-1").Set("redis_connected_slaves", 0, "cache-0-0"),
            Warns: "RedisMemberDown RedisNoFailoverTarget"),
        new("a replica is cut off",
            m => m.Set("redis_cluster_state", 0, "cache-0-1").Set("redis_master_link_up", 0, "cache-0-1"),
            Warns: "RedisReplicationBroken"),
        new("an empty member hasn't joined",
            m => m.Become("cache-0-1", "master").Set("redis_cluster_state", 0, "cache-0-1")
                .Set("redis_cluster_slots_assigned", 0, "cache-0-1").Set("redis_cluster_size", 0, "cache-0-1")),
        new("a replica replaces its master", m => m.Stop("cache-0-0").Become("cache-0-1", "master"),
            Warns: "RedisMemberDown"),
        new("a shard is down",
            m => m.Set("redis_cluster_state", 0).Set("redis_cluster_slots_fail", 5461).Remove("cache-0-0", "cache-0-1"),
            Pages: "RedisDown", Warns: "RedisMemberDown"),
        new("slots have no owner, and full coverage isn't required", m => m.Set("redis_cluster_slots_assigned", 16000),
            Pages: "RedisDown"),
        new("a script blocks a master", m => m.Stop("cache-0-0"), Pages: "RedisDown", Warns: "RedisMemberDown"),
        new("all members are down",
            m => m.Stop("cache-0-0", "cache-0-1", "cache-1-0", "cache-1-1", "cache-2-0", "cache-2-1"),
            Pages: "RedisDown", Warns: "RedisMemberDown"),
        new("the exporter is down", m => m.FailScrapes("-metrics"), Warns: "RedisNotScraped"),
        new("the exporter and a shard are down", m => m.Stop("cache-0-0", "cache-0-1").FailScrapes("-metrics"),
            Pages: "RedisNoMetrics", Warns: "RedisNotScraped"),
        new("Prometheus reaches nothing", m => m.FailScrapes(""), Pages: "RedisNoMetrics", Warns: "RedisNotScraped"),
    ];

    private static readonly AlertScenario[] s_twemproxy =
    [
        s_healthy,
        new("a shard is down", m => m.Stop("cache-a-1"), Pages: "RedisDown"),
        new("a shard is pending", m => m.Remove("cache-a-1"), Pages: "RedisDown"),
        new("a shard's scrape times out", m => m.Remove("cache-a-1").Set("up", 0, "cache-a-1"),
            Pages: "RedisDown", Warns: "RedisNotScraped"),
        new("the shards' exporter is down", m => m.FailScrapes("cache-metrics"), Warns: "RedisNotScraped"),
        new("a shard's replica is down", m => m.Stop("cache-b-0-1"), Warns: "RedisMemberDown"),
        new("a shard with a replica has no master", m => m.Stop("cache-b-0-0"),
            Pages: "RedisDown", Warns: "RedisMemberDown"),
        new("a proxy is down", m => m.Set("nutcracker_up", 0, "cache-proxy-x"), Warns: "TwemproxyProxiesMissing"),
        new("all proxies are down", m => m.Set("nutcracker_up", 0),
            Pages: "TwemproxyDown", Warns: "TwemproxyProxiesMissing"),
        new("the proxies have no metrics", m => m.FailScrapes("-proxy-metrics"),
            Pages: "TwemproxyDown", Warns: "TwemproxyNotScraped TwemproxyProxiesMissing"),
        new("a proxy crashes", m => m.Set("redisinfra_proxy_kills_total", 1), Warns: "TwemproxyKilled"),
        new("requests keep failing",
            m => m.Set("nutcracker_forward_error_total", Rising).Set("nutcracker_server_err_total", Rising),
            Pages: "TwemproxyRequestsFail", Warns: "TwemproxyShardFailing"),
        new("requests fail during a restart",
            m => m.Set("nutcracker_forward_error_total", Once).Set("nutcracker_server_err_total", Once)),
        new("a shard is ejected", m => m.Set("nutcracker_server_ejects_total", 1), Warns: "TwemproxyShardLeftOut"),
    ];

    private static readonly AlertScenario[] s_zookeeper =
    [
        s_healthy,
        new("a follower is down", m => m.Remove("cache-2").Set("synced_followers", 1),
            Warns: "ZookeeperFollowersMissing ZookeeperServersMissing"),
        new("an election", m => m.Set("leader_uptime", "0 1000x60")),
        new("there is no leader", m => m.Set("leader_uptime", 0), Pages: "ZookeeperNoLeader"),
        new("there are two leaders", m => m.Begin("leader_uptime", "cache-1", "", 1), Pages: "ZookeeperSeveralLeaders"),
        new("there are no metrics", m => m.FailScrapes("-metrics"),
            Pages: "ZookeeperNoLeader", Warns: "ZookeeperNotScraped ZookeeperServersMissing"),
        new("a server has no vote", m => m.Set("quorum_size", 2), Warns: "ZookeeperVotesMissing"),
        new("requests wait", m => m.Set("outstanding_requests", 50), Warns: "ZookeeperRequestsWaiting"),
        new("the disk is slow", m => m.Set("fsynctime_count", Rising).Set("fsynctime_sum", "1000+1000x60"),
            Warns: "ZookeeperFsyncSlow"),
        new("writes are slow", m => m.Set("updatelatency_count", Rising).Set("updatelatency_sum", "5000+5000x60"),
            Warns: "ZookeeperSlow"),
        new("the volume fills up", m => m.Set(FreeBytes, 10), Warns: "ZookeeperVolumeFillingUp"),
        new("the certificate isn't renewed", m => m.Set(Renewal, 600), Warns: "ZookeeperCertificateNotRenewed"),
    ];

    public static Dictionary<string, AlertScenario[]> ByTopology { get; } = new()
    {
        ["standalone"] = [.. s_standalone, .. s_memory, .. s_backups],
        ["sentinel"] = [.. s_sentinel, .. s_sentinels],
        ["cluster"] = s_cluster,
        ["twemproxy"] = s_twemproxy,
        ["zookeeper"] = s_zookeeper,
    };

    /// <summary>The server was declared with noeviction, and gets this policy while it runs.</summary>
    private static SimulatedMetrics Full(SimulatedMetrics metrics, string policy) =>
        metrics.Become("cache-0", "master", policy).Set(Used, 100);
}

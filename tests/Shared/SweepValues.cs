namespace RedisInfra.Tests;

/// <summary>The value that DirectiveSweepTests gives each known directive, as lines of redis.conf.</summary>
internal static class SweepValues
{
    private const string OfBoth = """
        busy-reply-threshold 4000
        client-output-buffer-limit pubsub 8mb 2mb 30
        client-query-buffer-limit 64mb
        max-new-connections-per-cycle 20
        max-new-tls-connections-per-cycle 2
        maxclients 500
        maxmemory-clients 20mb
        notify-keyspace-events AKE
        proto-max-bulk-len 16mb
        tcp-backlog 128
        tcp-keepalive 60
        timeout 120
        tracking-table-max-keys 1000
        hz 20
        io-threads 2
        io-threads-do-reads yes
        locale-collate C
        proc-title-template "{title} {port}"
        acllog-max-len 64
        always-show-logo yes
        crash-log-enabled no
        crash-memcheck-enabled no
        hide-user-data-from-log yes
        latency-monitor-threshold 100
        latency-tracking no
        latency-tracking-info-percentiles 50 99
        loglevel verbose
        slowlog-log-slower-than 1000
        slowlog-max-len 64
        active-defrag-cycle-max 30
        active-defrag-cycle-min 2
        active-defrag-ignore-bytes 1mb
        active-defrag-max-scan-fields 500
        active-defrag-threshold-lower 5
        active-defrag-threshold-upper 90
        active-expire-effort 5
        activedefrag yes
        activerehashing no
        jemalloc-bg-thread no
        lazyfree-lazy-eviction yes
        lazyfree-lazy-expire yes
        lazyfree-lazy-server-del yes
        lazyfree-lazy-user-del yes
        lazyfree-lazy-user-flush yes
        lfu-decay-time 2
        lfu-log-factor 5
        maxmemory-eviction-tenacity 20
        maxmemory-samples 10
        databases 32
        hash-max-listpack-entries 4
        hash-max-listpack-value 8
        hll-sparse-max-bytes 16
        list-compress-depth 1
        list-max-listpack-size 4
        sanitize-dump-payload yes
        set-max-intset-entries 4
        set-max-listpack-entries 4
        set-max-listpack-value 8
        stream-node-max-bytes 256
        stream-node-max-entries 4
        zset-max-listpack-entries 4
        zset-max-listpack-value 8
        aof-load-truncated no
        aof-rewrite-incremental-fsync no
        auto-aof-rewrite-min-size 4kb
        auto-aof-rewrite-percentage 50
        no-appendfsync-on-rewrite no
        rdb-save-incremental-fsync no
        rdbcompression no
        stop-writes-on-bgsave-error yes
        min-replicas-max-lag 20
        min-replicas-to-write 1
        repl-backlog-size 2mb
        repl-backlog-ttl 60
        repl-disable-tcp-nodelay yes
        repl-diskless-sync no
        repl-diskless-sync-delay 1
        repl-ping-replica-period 1
        repl-timeout 30
        replica-announced no
        replica-lazy-flush yes
        replica-priority 50
        replica-serve-stale-data no
        cluster-allow-pubsubshard-when-down no
        cluster-allow-reads-when-down yes
        cluster-link-sendbuf-limit 16mb
        cluster-migration-barrier 2
        cluster-replica-no-failover yes
        cluster-replica-validity-factor 20
        cluster-require-full-coverage no
        cluster-slot-stats-enabled yes
        acl-pubsub-default resetchannels
        enable-debug-command local
        enable-module-command local
        enable-protected-configs local
        tls-ciphers HIGH
        tls-ciphersuites TLS_AES_256_GCM_SHA384
        tls-prefer-server-ciphers yes
        tls-protocols TLSv1.3
        tls-session-cache-size 1000
        tls-session-cache-timeout 60
        tls-session-caching no
        """;

    private const string OfRedis = """
        dynamic-hz no
        lookahead 8
        vset-force-single-threaded-execution yes
        key-memory-histograms yes
        slowlog-entry-max-argc 16
        slowlog-entry-max-string-len 64
        array-slice-size 2048
        array-sparse-kmax 12
        array-sparse-kmin 4
        stream-idmp-duration 50
        stream-idmp-maxsize 50
        cluster-compatibility-sample-ratio 10
        cluster-slot-migration-write-pause-timeout 8000
        """;

    private const string OfValkey = """
        availability-zone zone-a
        prefetch-batch-max-size 8
        commandlog-large-reply-max-len 64
        commandlog-large-request-max-len 64
        commandlog-reply-larger-than 1024
        commandlog-request-larger-than 1024
        log-format json
        log-timestamp-format iso8601
        active-defrag-cycle-us 400
        dual-channel-replication-enabled yes
        cluster-manual-failover-timeout 8000
        """;

    /// <summary>The directives that an engine has, with their values.</summary>
    public static Dictionary<string, string> Of(bool isValkey) => $"{OfBoth}\n{(isValkey ? OfValkey : OfRedis)}"
        .Split('\n', StringSplitOptions.TrimEntries)
        .Select(line => line.Split(' ', 2))
        .ToDictionary(words => words[0], words => words[1]);
}

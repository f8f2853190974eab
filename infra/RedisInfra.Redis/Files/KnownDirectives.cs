namespace RedisInfra.Redis.Files;

/// <summary>
/// The directives of redis.conf that the argument Config takes, and how each is changed. A directive belongs here once
/// DirectiveSweepTests has set and removed it on real servers without losing a key. It is only live if every supported
/// version accepts it with CONFIG SET, which LiveSettingsTests checks, and if the code that reads it knows that it may
/// not be in redis.conf.
/// </summary>
public static class KnownDirectives
{
    private static readonly Dictionary<string, Change> s_table = new()
    {
        // Clients and commands
        ["busy-reply-threshold"] = Live("5000"),
        ["client-output-buffer-limit"] = Live("normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60"),
        ["client-query-buffer-limit"] = Live("1073741824"),
        ["max-new-connections-per-cycle"] = Restart,
        ["max-new-tls-connections-per-cycle"] = Restart,
        ["maxclients"] = Live("10000"),
        ["maxmemory-clients"] = Live("0"),
        ["notify-keyspace-events"] = Live(""),
        ["proto-max-bulk-len"] = Live("536870912"),
        ["tcp-backlog"] = Restart,
        ["tcp-keepalive"] = Live("300"),
        ["timeout"] = Live("0"),
        ["tracking-table-max-keys"] = Live("1000000"),

        // The server process
        ["availability-zone"] = Restart,
        ["dynamic-hz"] = Live("yes"),
        ["hz"] = Live("10"),
        ["io-threads"] = Restart,
        ["io-threads-do-reads"] = Restart,
        ["locale-collate"] = Restart,
        ["lookahead"] = Restart,
        ["prefetch-batch-max-size"] = Restart,
        ["proc-title-template"] = Restart,
        ["vset-force-single-threaded-execution"] = Restart,

        // Logs and statistics
        ["acllog-max-len"] = Restart,
        ["always-show-logo"] = Restart,
        ["commandlog-large-reply-max-len"] = Restart,
        ["commandlog-large-request-max-len"] = Restart,
        ["commandlog-reply-larger-than"] = Restart,
        ["commandlog-request-larger-than"] = Restart,
        ["crash-log-enabled"] = Restart,
        ["crash-memcheck-enabled"] = Restart,
        ["hide-user-data-from-log"] = Restart,
        ["key-memory-histograms"] = Restart,
        ["latency-monitor-threshold"] = Live("0"),
        ["latency-tracking"] = Live("yes"),
        ["latency-tracking-info-percentiles"] = Restart,
        ["log-format"] = Restart,
        ["log-timestamp-format"] = Restart,
        ["loglevel"] = Live("notice"),
        ["slowlog-entry-max-argc"] = Restart,
        ["slowlog-entry-max-string-len"] = Restart,
        ["slowlog-log-slower-than"] = Live("10000"),
        ["slowlog-max-len"] = Live("128"),

        // Expiry, eviction and freeing memory
        ["active-defrag-cycle-max"] = Live("25"),
        ["active-defrag-cycle-min"] = Live("1"),
        ["active-defrag-cycle-us"] = Restart,
        ["active-defrag-ignore-bytes"] = Live("104857600"),
        ["active-defrag-max-scan-fields"] = Live("1000"),
        ["active-defrag-threshold-lower"] = Live("10"),
        ["active-defrag-threshold-upper"] = Live("100"),
        ["active-expire-effort"] = Live("1"),
        ["activedefrag"] = Live("no"),
        ["activerehashing"] = Live("yes"),
        ["jemalloc-bg-thread"] = Live("yes"),
        ["lazyfree-lazy-eviction"] = Live("no"),
        ["lazyfree-lazy-expire"] = Live("no"),
        ["lazyfree-lazy-server-del"] = Live("no"),
        ["lazyfree-lazy-user-del"] = Live("no"),
        ["lazyfree-lazy-user-flush"] = Live("no"),
        ["lfu-decay-time"] = Live("1"),
        ["lfu-log-factor"] = Live("10"),
        ["maxmemory-eviction-tenacity"] = Live("10"),
        ["maxmemory-samples"] = Live("5"),

        // Databases and data types
        ["array-slice-size"] = Restart,
        ["array-sparse-kmax"] = Restart,
        ["array-sparse-kmin"] = Restart,
        ["databases"] = Restart,
        ["hash-max-listpack-entries"] = Live("512"),
        ["hash-max-listpack-value"] = Live("64"),
        ["hll-sparse-max-bytes"] = Live("3000"),
        ["list-compress-depth"] = Live("0"),
        ["list-max-listpack-size"] = Live("-2"),
        ["sanitize-dump-payload"] = Restart,
        ["set-max-intset-entries"] = Live("512"),
        ["set-max-listpack-entries"] = Live("128"),
        ["set-max-listpack-value"] = Live("64"),
        ["stream-idmp-duration"] = Restart,
        ["stream-idmp-maxsize"] = Restart,
        ["stream-node-max-bytes"] = Live("4096"),
        ["stream-node-max-entries"] = Live("100"),
        ["zset-max-listpack-entries"] = Live("128"),
        ["zset-max-listpack-value"] = Live("64"),

        // Persistence
        ["aof-load-truncated"] = Restart,
        ["aof-rewrite-incremental-fsync"] = Live("yes"),
        ["auto-aof-rewrite-min-size"] = Live("67108864"),
        ["auto-aof-rewrite-percentage"] = Live("100"),
        ["no-appendfsync-on-rewrite"] = Restart,
        ["rdb-save-incremental-fsync"] = Live("yes"),
        ["rdbcompression"] = Restart,
        ["stop-writes-on-bgsave-error"] = Live("yes"),

        // Replication
        ["dual-channel-replication-enabled"] = Restart,
        ["min-replicas-max-lag"] = Restart,
        ["min-replicas-to-write"] = Restart,
        ["repl-backlog-size"] = Restart,
        ["repl-backlog-ttl"] = Live("3600"),
        ["repl-disable-tcp-nodelay"] = Live("no"),
        ["repl-diskless-sync"] = Live("yes"),
        ["repl-diskless-sync-delay"] = Live("5"),
        ["repl-ping-replica-period"] = Live("10"),
        ["repl-timeout"] = Live("60"),
        ["replica-announced"] = Restart,
        ["replica-lazy-flush"] = Live("no"),
        ["replica-priority"] = Restart,
        ["replica-serve-stale-data"] = Live("yes"),

        // Redis Cluster
        ["cluster-allow-pubsubshard-when-down"] = Live("yes"),
        ["cluster-allow-reads-when-down"] = Live("no"),
        ["cluster-compatibility-sample-ratio"] = Restart,
        ["cluster-link-sendbuf-limit"] = Live("0"),
        ["cluster-manual-failover-timeout"] = Restart,
        ["cluster-migration-barrier"] = Live("1"),
        ["cluster-replica-no-failover"] = Restart,
        ["cluster-replica-validity-factor"] = Live("10"),
        ["cluster-require-full-coverage"] = Live("yes"),
        ["cluster-slot-migration-write-pause-timeout"] = Restart,
        ["cluster-slot-stats-enabled"] = Restart,

        // Security
        ["acl-pubsub-default"] = Restart,
        ["enable-debug-command"] = Restart,
        ["enable-module-command"] = Restart,
        ["enable-protected-configs"] = Restart,
        ["tls-ciphers"] = Restart,
        ["tls-ciphersuites"] = Restart,
        ["tls-prefer-server-ciphers"] = Restart,
        ["tls-protocols"] = Restart,
        ["tls-session-cache-size"] = Restart,
        ["tls-session-cache-timeout"] = Restart,
        ["tls-session-caching"] = Restart,
    };

    /// <summary>The names, in lower case and without aliases.</summary>
    public static IReadOnlyCollection<string> Names => s_table.Keys;

    private static Change Restart => new(LiveDefault: null);

    /// <summary>Whether this is one of the <see cref="Names"/>.</summary>
    public static bool Contains(string name) => s_table.ContainsKey(name);

    /// <summary>Whether this is one of the <see cref="Names"/>, and can be changed without a restart.</summary>
    public static bool IsLive(string name) => s_table.GetValueOrDefault(name).LiveDefault is not null;

    /// <summary>The default of a live directive, which a server doesn't report; null for other directives.</summary>
    /// <param name="name">Its name, in lower case.</param>
    /// <param name="valkeyVersion">The field valkey_version of INFO; "" for Redis. Valkey 8 frees lazily.</param>
    public static string? DefaultOf(string name, string valkeyVersion)
    {
        var freesLazily = valkeyVersion is not ("" or ['7', '.', ..]);
        var isLazySetting = name.Contains("lazy", StringComparison.Ordinal);
        return freesLazily && isLazySetting ? "yes" : s_table.GetValueOrDefault(name).LiveDefault;
    }

    private static Change Live(string defaultValue) => new(defaultValue);

    /// <param name="LiveDefault">What a running server gets when the directive is removed; null if it restarts.</param>
    private readonly record struct Change(string? LiveDefault);
}

namespace RedisInfra.Redis.Files;

/// <summary>
/// The directives that a running server accepts with CONFIG SET, and their defaults, which a server doesn't report. The
/// table leaves out aliases, directives that RedisInfra changes itself, and repl-backlog-size, which takes memory from
/// the data. LiveSettingsTests compares the table with real servers.
/// </summary>
public static class LiveDirectives
{
    private static readonly Dictionary<string, string> s_defaults = ConfigText.Settings("""
        active-defrag-cycle-max 25; active-defrag-cycle-min 1; active-defrag-ignore-bytes 104857600
        active-defrag-max-scan-fields 1000; active-defrag-threshold-lower 10; active-defrag-threshold-upper 100
        active-expire-effort 1; activedefrag no; activerehashing yes; aof-rewrite-incremental-fsync yes
        auto-aof-rewrite-min-size 67108864; auto-aof-rewrite-percentage 100; busy-reply-threshold 5000
        client-output-buffer-limit normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60
        client-query-buffer-limit 1073741824; cluster-allow-pubsubshard-when-down yes
        cluster-allow-reads-when-down no; cluster-link-sendbuf-limit 0; cluster-migration-barrier 1
        cluster-replica-validity-factor 10; cluster-require-full-coverage yes; dynamic-hz yes
        hash-max-listpack-entries 512; hash-max-listpack-value 64; hll-sparse-max-bytes 3000; hz 10
        jemalloc-bg-thread yes; latency-monitor-threshold 0; latency-tracking yes; lazyfree-lazy-eviction no
        lazyfree-lazy-expire no; lazyfree-lazy-server-del no; lazyfree-lazy-user-del no; lazyfree-lazy-user-flush no
        lfu-decay-time 1; lfu-log-factor 10; list-compress-depth 0; list-max-listpack-size -2; loglevel notice
        maxclients 10000; maxmemory-clients 0; maxmemory-eviction-tenacity 10; maxmemory-policy noeviction
        maxmemory-samples 5; notify-keyspace-events ""; proto-max-bulk-len 536870912; rdb-save-incremental-fsync yes
        repl-backlog-ttl 3600; repl-disable-tcp-nodelay no; repl-diskless-sync yes; repl-diskless-sync-delay 5
        repl-ping-replica-period 10; replica-lazy-flush no; replica-serve-stale-data yes; set-max-intset-entries 512
        set-max-listpack-entries 128; set-max-listpack-value 64; slowlog-log-slower-than 10000; slowlog-max-len 128
        stop-writes-on-bgsave-error yes; stream-node-max-bytes 4096; stream-node-max-entries 100; tcp-keepalive 300
        timeout 0; tracking-table-max-keys 1000000; zset-max-listpack-entries 128; zset-max-listpack-value 64
        """.Replace(';', '\n'));

    /// <summary>The names, in lower case.</summary>
    public static IReadOnlyCollection<string> Names => s_defaults.Keys;

    /// <summary>Whether this directive can be changed without a restart.</summary>
    public static bool Contains(string name) => s_defaults.ContainsKey(name.ToLowerInvariant());

    /// <summary>The default of a directive; null if it isn't one of these.</summary>
    /// <param name="name">Its name, in lower case.</param>
    /// <param name="valkeyVersion">The field valkey_version of INFO; "" for Redis. Valkey 8 frees lazily.</param>
    public static string? DefaultOf(string name, string valkeyVersion)
    {
        var freesLazily = valkeyVersion is not ("" or ['7', '.', ..]);
        var isLazySetting = name.Contains("lazy", StringComparison.Ordinal);
        return freesLazily && isLazySetting ? "yes" : s_defaults.GetValueOrDefault(name);
    }
}

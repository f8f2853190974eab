using System.Collections.Frozen;
using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The directives that a running server takes up. They aren't in redis.conf but in a file that pods read again, so they
/// change without a restart. LiveSettingsTests compares the table with real servers.
/// </summary>
internal static class LiveSettings
{
    /// <summary>The name of the file.</summary>
    public const string File = "settings";

    /// <summary>
    /// The directives, without aliases and without those that scripts change. repl-backlog-size takes memory from the
    /// data, so it changes with a restart, which <see cref="DataCheck"/> precedes.
    /// </summary>
    public static FrozenSet<string> Names { get; } = """
        active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes active-defrag-max-scan-fields
        active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort activedefrag activerehashing
        aof-rewrite-incremental-fsync auto-aof-rewrite-min-size auto-aof-rewrite-percentage busy-reply-threshold
        client-output-buffer-limit client-query-buffer-limit cluster-allow-pubsubshard-when-down
        cluster-allow-reads-when-down cluster-link-sendbuf-limit cluster-migration-barrier
        cluster-replica-validity-factor cluster-require-full-coverage dynamic-hz hash-max-listpack-entries
        hash-max-listpack-value hll-sparse-max-bytes hz jemalloc-bg-thread latency-monitor-threshold latency-tracking
        lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del
        lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth list-max-listpack-size loglevel
        maxclients maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy maxmemory-samples
        notify-keyspace-events proto-max-bulk-len rdb-save-incremental-fsync repl-backlog-ttl
        repl-disable-tcp-nodelay repl-diskless-sync repl-diskless-sync-delay repl-ping-replica-period
        replica-lazy-flush replica-serve-stale-data set-max-intset-entries set-max-listpack-entries
        set-max-listpack-value slowlog-log-slower-than slowlog-max-len stop-writes-on-bgsave-error
        stream-node-max-bytes stream-node-max-entries tcp-keepalive timeout tracking-table-max-keys
        zset-max-listpack-entries zset-max-listpack-value
        """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>The lines of the file for a server: a directive and its value.</summary>
    /// <param name="accepted">Known when all inputs are accepted, so that refused inputs aren't used.</param>
    /// <param name="server">The server's arguments.</param>
    public static Output<string> Of(Output<string> accepted, IRedisServer server) =>
        Output.Tuple(accepted, server.MaxMemoryPolicy.ToOutput(), server.Config.ToOutput()).Apply(values =>
            $"maxmemory-policy {values.Item2}\n" + string.Concat(
                values.Item3.Where(directive => Names.Contains(directive.Key))
                    .OrderBy(directive => directive.Key, StringComparer.Ordinal)
                    // As Redis reports them, because drift.sh compares names.
                    .Select(directive => $"{directive.Key.ToLowerInvariant()} {directive.Value}\n")));

    /// <summary>The declared directives that only change with a restart.</summary>
    public static ImmutableDictionary<string, string> Others(ImmutableDictionary<string, string> declared) =>
        declared.RemoveRange(declared.Keys.Where(Names.Contains));
}

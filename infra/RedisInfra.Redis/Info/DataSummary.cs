using System.Collections.Immutable;

namespace RedisInfra.Redis.Info;

/// <summary>
/// The facts about a running server's data that decide whether a server with another configuration can hold that data
/// too.
/// </summary>
public sealed record DataSummary
{
    /// <summary>The server's version; null if the server doesn't report it.</summary>
    public ServerVersion? Version { get; init; }

    /// <summary>The number of its keys.</summary>
    public long Keys { get; init; }

    /// <summary>The number of keys with an expiry: the policies volatile-* only evict these.</summary>
    public long ExpiringKeys { get; init; }

    /// <summary>The memory in use without all buffers, in bytes: what it needs after a restart.</summary>
    public long Bytes { get; init; }

    /// <summary>
    /// The most memory that it has used, in bytes. Loading its files may take as much: an append-only file also has the
    /// keys that were deleted since its last rewrite.
    /// </summary>
    public long PeakBytes { get; init; }

    /// <summary>Whether it has loaded keys from a snapshot, which then is on its volume.</summary>
    public bool HasSnapshot { get; init; }

    /// <summary>Its maxmemory in bytes; 0 for no limit.</summary>
    public long MaxMemory { get; init; }

    /// <summary>Its repl-backlog-size in bytes.</summary>
    public long Backlog { get; init; }

    /// <summary>The number of the server's databases; 0 if the server doesn't report it.</summary>
    public int Databases { get; init; }

    /// <summary>The highest number of a database with keys.</summary>
    public int LastDatabase { get; init; }

    /// <summary>The names of its modules.</summary>
    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>Reads what a server has reported.</summary>
    public static DataSummary From(ServerReport report)
    {
        const string Module = "module:name=";
        var info = InfoText.Parse(report.Info);
        var lines = report.Info.Split('\n', StringSplitOptions.TrimEntries);
        return new DataSummary
        {
            Version = ServerVersion.TextOf(info) is { Length: > 0 } version ? ServerVersion.Parse(version) : null,
            Keys = info.KeyCount,
            ExpiringKeys = info.ExpiringKeyCount,
            Bytes = info.Number("used_memory") - info.Number("mem_clients_normal")
                - info.Number("mem_total_replication_buffers") - info.Number("mem_aof_buffer"),
            PeakBytes = info.Number("used_memory_peak"),
            HasSnapshot = info.Number("rdb_last_load_keys_loaded") > 0,
            MaxMemory = info.Number("maxmemory"),
            Backlog = info.Number("repl_backlog_size"),
            Databases = report.Databases,
            LastDatabase = info.Databases.DefaultIfEmpty().Max(),
            Modules =
            [
                .. lines.Where(line => line.StartsWith(Module, StringComparison.Ordinal))
                    .Select(line => line[Module.Length..].Split(',')[0]),
            ],
        };
    }
}

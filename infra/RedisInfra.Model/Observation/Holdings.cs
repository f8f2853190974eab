using System.Collections.Immutable;

namespace RedisInfra.Model.Observation;

/// <summary>What a running server holds, as far as it decides whether another configuration can hold it too.</summary>
public sealed record Holdings
{
    /// <summary>Its version; null if it doesn't say.</summary>
    public ServerVersion? Version { get; init; }

    /// <summary>The number of its keys.</summary>
    public long Keys { get; init; }

    /// <summary>The number of keys with an expiry: the policies volatile-* only evict these.</summary>
    public long ExpiringKeys { get; init; }

    /// <summary>The memory in use without all buffers, in bytes: what it needs after a restart.</summary>
    public long Bytes { get; init; }

    /// <summary>
    /// The most memory that loading its append-only file may take, in bytes; 0 without one. The file also has the keys
    /// that were deleted since its last rewrite.
    /// </summary>
    public long ReplayBytes { get; init; }

    /// <summary>Its maxmemory in bytes; 0 for no limit.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The highest number of a database with keys.</summary>
    public int LastDatabase { get; init; }

    /// <summary>The names of its modules.</summary>
    public ImmutableArray<string> Modules { get; init; } = [];

    /// <summary>Reads the answer to INFO.</summary>
    public static Holdings Parse(string text)
    {
        const string Module = "module:name=";
        var info = InfoText.Parse(text);
        return new Holdings
        {
            Version = ServerVersion.TextOf(info) is { Length: > 0 } version ? ServerVersion.Of(version) : null,
            Keys = info.KeyCount,
            ExpiringKeys = info.ExpiringKeyCount,
            Bytes = info.Number("used_memory") - info.Number("mem_clients_normal")
                - info.Number("mem_total_replication_buffers") - info.Number("mem_aof_buffer"),
            ReplayBytes = info.Number("aof_enabled") * info.Number("used_memory_peak"),
            MaxMemory = info.Number("maxmemory"),
            LastDatabase = info.Databases.DefaultIfEmpty().Max(),
            Modules =
            [
                .. text.Split('\n').Where(line => line.StartsWith(Module, StringComparison.Ordinal))
                    .Select(line => line[Module.Length..].Split(',')[0]),
            ],
        };
    }
}

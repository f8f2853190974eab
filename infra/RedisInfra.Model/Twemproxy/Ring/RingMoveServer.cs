using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Details of a server before keys move.</summary>
/// <param name="Version">The server's version from INFO: "7.0.15".</param>
public sealed record RingMoveServer(Member Server, string Version)
{
    /// <summary>The server's memory limit in bytes; 0 for none.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The server's used memory in bytes.</summary>
    public long UsedMemory { get; init; }

    /// <summary>The part of <see cref="UsedMemory"/> that the server also needs without keys.</summary>
    public long EmptyMemory { get; init; }

    /// <summary>The server's maxmemory-policy.</summary>
    public string Policy { get; init; } = "";

    /// <summary>A database other than 0 that has keys; null for none.</summary>
    public int? OtherDatabase { get; init; }

    /// <inheritdoc cref="InfoText.SearchIndexes"/>
    public long Indexes { get; init; }

    /// <summary>Reads the details from the server's reply to INFO.</summary>
    public static RingMoveServer From(Member server, InfoText info)
    {
        var otherDatabase = info.Databases.FirstOrDefault(database => database > 0);
        var backlog = info.Number("repl_backlog_active") * info.Number("repl_backlog_size");
        return new RingMoveServer(server, info.Text("redis_version"))
        {
            MaxMemory = info.Number("maxmemory"),
            UsedMemory = info.CommittedMemory,
            EmptyMemory = info.Number("used_memory_startup") + backlog,
            Policy = info.Text("maxmemory_policy"),
            Indexes = info.SearchIndexes,
            OtherDatabase = otherDatabase == 0 ? null : otherDatabase,
        };
    }
}

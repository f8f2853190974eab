using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Servers;

/// <summary>The part of a configuration that decides which data the servers can load.</summary>
public record ServerLimits
{
    /// <summary>The default of the directive databases.</summary>
    public const int UsualDatabases = 16;

    /// <summary>
    /// The memory that a server needs besides its data while it loads. It is small, because there are no clients yet.
    /// </summary>
    public const long ReserveToLoad = 16 << 20;

    private const long LargestBacklog = 16 << 20;

    /// <summary>The memory limit of each server, in bytes.</summary>
    public long Limit { get; init; }

    /// <summary>The servers' maxmemory in bytes; 0 for servers that aren't Redis.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The servers' repl-backlog-size in bytes; null for the <see cref="DefaultBacklog"/>.</summary>
    public long? Backlog { get; init; }

    /// <summary>The number of their databases.</summary>
    public int Databases { get; init; } = UsualDatabases;

    /// <summary>Whether each master has replicas.</summary>
    public bool HasReplicas { get; init; }

    /// <summary>The servers' version; null if it isn't known.</summary>
    public ServerVersion? Version { get; init; }

    /// <summary>repl-backlog-size for this maxmemory.</summary>
    public static long DefaultBacklog(long maxMemory) => Math.Min(LargestBacklog, maxMemory / 8);

    /// <summary>The most data that a server with this limit can load.</summary>
    public static long Loadable(long limit) => (limit - ReserveToLoad) / 11 * 10;
}

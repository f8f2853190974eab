using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Details of a server before keys move.</summary>
/// <param name="Version">The server's version from INFO: "7.0.15".</param>
public sealed record RingMoveServer(Member Server, string Version)
{
    /// <summary>The server's memory limit in bytes; 0 for none.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The server's used memory in bytes.</summary>
    public long UsedMemory { get; init; }

    /// <summary>A database other than 0 that has keys; null for none.</summary>
    public int? OtherDatabase { get; init; }
}

using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Details of a server before keys move.</summary>
/// <param name="Server">The server.</param>
/// <param name="Version">Its version from INFO: "7.0.15".</param>
public sealed record RingMoveServer(Member Server, string Version)
{
    /// <summary>Its memory limit in bytes; 0 for none.</summary>
    public long MaxMemory { get; init; }

    /// <summary>Its used memory in bytes.</summary>
    public long UsedMemory { get; init; }

    /// <summary>A database other than 0 that has keys; null for none.</summary>
    public int? OtherDatabase { get; init; }
}

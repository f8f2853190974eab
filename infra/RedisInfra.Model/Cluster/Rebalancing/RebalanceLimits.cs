using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Limits for moving slots.</summary>
public sealed record RebalanceLimits
{
    /// <summary>
    /// The biggest key that is moved with MIGRATE, in bytes. Null for the size that <see cref="BytesPerSecond"/> moves
    /// in a quarter of the node timeout: both nodes are blocked meanwhile, and a node that is blocked for the whole
    /// timeout is failed over (redis #3396, #6999).
    /// </summary>
    public long? MaxKeyBytes { get; init; }

    /// <summary>The assumed speed of MIGRATE for a big key, in bytes per second: 50 MB/s by default.</summary>
    public long BytesPerSecond { get; init; } = 50_000_000;

    /// <summary>The highest memory use of a destination, in percent of its maxmemory: 95 by default.</summary>
    public int MaxMemoryPercent { get; init; } = MemoryUse.UsualLimitPercent;
}

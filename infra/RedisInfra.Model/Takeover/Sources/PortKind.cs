namespace RedisInfra.Model.Takeover.Sources;

/// <summary>What answers at a port of a Service.</summary>
public enum PortKind
{
    /// <summary>A server with keys, or a proxy of it.</summary>
    Data,

    /// <summary>A Sentinel.</summary>
    Sentinel,

    /// <summary>Nothing that clients use: metrics, or the bus of a Redis Cluster.</summary>
    Other,
}

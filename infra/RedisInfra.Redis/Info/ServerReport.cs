namespace RedisInfra.Redis.Info;

/// <summary>What a running server says about its data.</summary>
/// <param name="Info">Its answer to INFO.</param>
/// <param name="ClusterNodes">Its answer to CLUSTER NODES; "" outside of a Redis Cluster.</param>
/// <param name="SavesSnapshots">Whether it has rules for snapshots, so that it also saves one when it stops.</param>
/// <param name="Databases">The number of the server's databases; 0 if the server doesn't report it.</param>
public sealed record ServerReport(string Info, string ClusterNodes, bool SavesSnapshots, int Databases)
{
    /// <summary>Its answer to CLUSTER INFO; null outside of a Redis Cluster.</summary>
    public string? ClusterInfo { get; init; }

    /// <summary>Whether the server is a member of a Sentinel set, which INFO doesn't say.</summary>
    public bool IsInSentinelSet { get; init; }

    /// <summary>
    /// Whether the agent has given up a rewrite of the AOF for lack of memory, and will repeat it. INFO can't tell such
    /// a rewrite from a rewrite that has succeeded.
    /// </summary>
    public bool OwesRewrite { get; init; }
}

namespace RedisInfra.Contract.Cluster;

/// <summary>What agents tell each other about a member of a Redis Cluster.</summary>
internal sealed record ClusterMemberStatus
{
    /// <summary>The member may have data, but its server doesn't answer, or is still loading.</summary>
    public static ClusterMemberStatus Unknown { get; } = new();

    /// <summary>The replies to CLUSTER INFO and INFO; null unless the server has answered.</summary>
    public string? Info { get; init; }

    /// <summary>The reply to CLUSTER NODES; null unless the server has answered.</summary>
    public string? Nodes { get; init; }

    /// <summary>Whether no server runs, and the volume has no data that a server would load.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>Whether no server runs, and it has neither data nor a cluster.</summary>
    public bool IsNew { get; init; }

    /// <summary>
    /// Whether the member declines a promotion: it is about to stop, has left the cluster, or is declared never to be
    /// promoted.
    /// </summary>
    public bool Declines { get; init; }

    /// <summary>
    /// Whether the member is a Redis server that was promoted less than four node timeouts ago. It starts no new
    /// election in that time, so an order would only pause its master's writes for 5 s.
    /// </summary>
    public bool WasJustElected { get; init; }

    /// <summary>Whether the member's pod is about to stop.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>Whether the member refuses writes because it can't write its files.</summary>
    public bool HasDiskError { get; init; }

    /// <inheritdoc cref="Sentinel.MemberReport.MissingBytes"/>
    public long MissingBytes { get; init; }
}

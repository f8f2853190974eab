namespace RedisInfra.Contract.Servers;

/// <summary>What a master's agent tells a replica's agent, so that it knows how far its server is behind.</summary>
/// <param name="ReplicationId">The history to which both offsets belong.</param>
/// <param name="Latest">The master's replication offset when its server last answered, in bytes.</param>
/// <param name="Due">The offset that includes all writes that were <see cref="MaxLag"/> old at that time.</param>
public sealed record MasterOffsets(string ReplicationId, long Latest, long Due)
{
    /// <summary>A replica that lacks writes of this age is far behind, and doesn't count as a copy.</summary>
    public static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(10);

    /// <summary>Whether the agent has watched this history for long enough to know <see cref="Due"/>.</summary>
    public bool IsDueKnown { get; init; }

    /// <summary>The history that this one continues (master_replid2).</summary>
    public string? PreviousId { get; init; }

    /// <summary>Whether keys may have arrived from another shard after <see cref="Latest"/>.</summary>
    public bool IsImporting { get; init; }

    /// <summary>Whether the offsets of a replica with this replication id can be compared with these offsets.</summary>
    public bool Continues(string replicationId) => replicationId == ReplicationId || replicationId == PreviousId;

    /// <summary>Whether a replica at this position has all that the master is known to have.</summary>
    public bool IsReachedAt(string replicationId, long offset) => replicationId == ReplicationId && offset >= Latest;
}

namespace RedisInfra.Contract.Servers;

/// <summary>What a master's agent tells a replica's agent, so that it knows how far its server is behind.</summary>
/// <param name="ReplicationId">The history to which both offsets belong.</param>
/// <param name="Latest">The master's replication offset about a second ago, in bytes.</param>
/// <param name="Due">The offset that the master had <see cref="MaxLag"/> ago; 0 if that isn't known.</param>
public sealed record MasterOffsets(string ReplicationId, long Latest, long Due)
{
    /// <summary>A replica that lacks writes of this age is far behind, and doesn't count as a copy.</summary>
    public static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(10);

    /// <summary>Whether a replica at this position is far behind. Offsets of two histories can't be compared.</summary>
    public bool IsFarAheadOf(string replicationId, long offset) => replicationId == ReplicationId && offset < Due;

    /// <summary>Whether a replica at this position has all that the master is known to have.</summary>
    public bool IsReachedAt(string replicationId, long offset) => replicationId == ReplicationId && offset >= Latest;

    /// <summary>Adds what an earlier answer has said. A master's agent forgets its offsets when it restarts.</summary>
    public MasterOffsets After(MasterOffsets? earlier) =>
        earlier?.ReplicationId == ReplicationId ? this with { Due = Math.Max(Due, earlier.Due) } : this;
}

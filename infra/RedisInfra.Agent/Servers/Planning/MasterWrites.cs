namespace RedisInfra.Agent.Servers.Planning;

/// <summary>What a master reports about its history.</summary>
/// <param name="ReplicationId">The master's replication id.</param>
/// <param name="Offset">The master's replication offset.</param>
/// <param name="Changes">The master's rdb_changes_since_last_save, which only grows with writes.</param>
public sealed record HistorySample(string ReplicationId, long Offset, long Changes);

/// <summary>
/// Where in its history a master has taken its last writes. The offset alone doesn't say that, because pings and the
/// messages of Sentinels raise it too. Pure.
/// </summary>
/// <param name="ReplicationId">The master's replication id.</param>
/// <param name="After">An offset after which the master has certainly taken a write.</param>
/// <param name="End">An offset that includes the last write that was seen.</param>
public sealed record MasterWrites(string ReplicationId, long After, long End)
{
    /// <summary>The writes between two samples; null if none is certain.</summary>
    public static MasterWrites? Between(HistorySample? earlier, HistorySample later) =>
        earlier?.ReplicationId == later.ReplicationId && later.Changes > earlier.Changes
            ? new(later.ReplicationId, earlier.Offset, later.Offset)
            : null;

    /// <summary>The bytes of this history that the master's successor lacks; 0 unless a loss is certain.</summary>
    /// <param name="previousId">The successor's master_replid2.</param>
    /// <param name="previousOffset">The offset up to which the successor has that history.</param>
    public long BytesMissingFrom(string? previousId, long previousOffset) =>
        previousId == ReplicationId && previousOffset <= After ? End - previousOffset : 0;
}

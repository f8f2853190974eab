using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What a server would load at its next start.</summary>
public abstract record SavedData
{
    private SavedData()
    {
    }

    /// <summary>Whether the server would start without keys.</summary>
    public bool IsEmpty => this is None or Snapshot { Offset: < 0 };

    /// <summary>The snapshot with this head.</summary>
    public static Snapshot From(SnapshotHead head) =>
        head.IsEmpty ? new(-1) : new(head.Offset ?? 0, head.ReplicationId);

    /// <summary>There are no files, or they are never up to date, because no persistence is declared.</summary>
    public sealed record None : SavedData;

    /// <summary>A snapshot, which is outdated after a crash.</summary>
    /// <param name="Offset">Its replication offset; 0 if it has none, and -1 if it has no keys.</param>
    /// <param name="ReplicationId">
    /// The replication id to which this offset belongs; null if the snapshot has none.
    /// </param>
    public sealed record Snapshot(long Offset, string? ReplicationId = null) : SavedData;

    /// <summary>An append-only file. It may have acknowledged writes that no replica has.</summary>
    /// <param name="Bytes">The size of all its parts.</param>
    /// <param name="BaseBytes">The size of its first part.</param>
    public sealed record Aof(long Bytes, long BaseBytes = 0) : SavedData;

    /// <summary>Files that can't be loaded.</summary>
    public sealed record Damaged : SavedData;
}

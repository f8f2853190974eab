using RedisInfra.Model.Servers;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>Where a master was when its agent last asked it.</summary>
/// <param name="ReplicationId">The history of its data.</param>
/// <param name="Offset">Its replication offset.</param>
/// <param name="LogBytes">The size of its append-only file at this offset; null if that says nothing.</param>
public sealed record MasterMark(string ReplicationId, long Offset, long? LogBytes)
{
    /// <summary>Whether the size lacks the first part. It does for a file that the server made at its start.</summary>
    public bool LacksBase { get; init; }

    /// <summary>Reads the sections replication and persistence of one INFO; null for a replica.</summary>
    public static MasterMark? Of(InfoText info) => info.Text("role") != "master" ? null : new(
        info.Text("master_replid"), info.Number("master_repl_offset"),
        info.Number("aof_enabled") == 1 && info.Number("aof_rewrite_in_progress") == 0
            ? info.Number("aof_current_size") + info.Number("aof_buffer_length") : null)
    {
        LacksBase = info.Number("aof_base_size") == 0,
    };

    /// <summary>Whether a replica has all that the master had then.</summary>
    public bool IsReachedBy(NodeReport replica) =>
        replica is { HasRestarted: false } && replica.ReplicationId == ReplicationId && replica.Offset >= Offset;

    /// <summary>
    /// Whether a replica also has what the master has logged since. Each write adds the same bytes to the append-only
    /// file and to the replication offset.
    /// </summary>
    public bool IsReachedBy(NodeReport replica, SavedData.Log log) =>
        IsReachedBy(replica) && log.Bytes - (LacksBase ? log.BaseBytes : 0) - LogBytes is >= 0 and var logged
        && replica.Offset - Offset >= logged;
}

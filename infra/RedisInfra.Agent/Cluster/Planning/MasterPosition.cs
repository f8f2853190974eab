using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>How much data a master had when its agent last queried it.</summary>
/// <param name="ReplicationId">The master's replication id.</param>
/// <param name="Offset">The master's replication offset.</param>
/// <param name="AofBytes">The size of the AOF at this offset; null without an AOF, and during a rewrite.</param>
public sealed record MasterPosition(string ReplicationId, long Offset, long? AofBytes)
{
    /// <summary>
    /// Whether <see cref="AofBytes"/> leaves out the AOF's base file. Redis doesn't count a base file that it has
    /// created at its own start.
    /// </summary>
    public bool LacksBase { get; init; }

    /// <summary>Reads the sections replication and persistence of one INFO; returns null for a replica.</summary>
    public static MasterPosition? From(InfoText info)
    {
        if (info.Text("role") != "master")
            return null;
        var hasSteadyAof = info.Number("aof_enabled") == 1 && info.Number("aof_rewrite_in_progress") == 0;
        long? aofBytes = hasSteadyAof ? info.Number("aof_current_size") + info.Number("aof_buffer_length") : null;
        return new(info.Text("master_replid"), info.Number("master_repl_offset"), aofBytes)
        {
            LacksBase = info.Number("aof_base_size") == 0,
        };
    }

    /// <summary>Whether a replica has all that the master had at this position.</summary>
    public bool IsReachedBy(NodeReport replica) =>
        replica is { HasRestarted: false } && replica.ReplicationId == ReplicationId && replica.Offset >= Offset;

    /// <summary>
    /// Whether a replica also has what the master has written to its AOF since. Each write adds the same number of
    /// bytes to the AOF and to the replication offset.
    /// </summary>
    public bool IsReachedBy(NodeReport replica, SavedData.Aof aof)
    {
        if (AofBytes is null || !IsReachedBy(replica))
            return false;
        var countedBytes = LacksBase ? aof.Bytes - aof.BaseBytes : aof.Bytes;
        var writtenSince = countedBytes - AofBytes.Value;
        return writtenSince >= 0 && replica.Offset - Offset >= writtenSince;
    }
}

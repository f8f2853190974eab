using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// A server's replication offsets in the last seconds. Redis only says when it has last heard a replica, and a replica
/// on a congested link is heard every second, however far behind it is. Pure.
/// </summary>
/// <param name="ReplicationId">The history to which the offsets belong.</param>
public sealed record OffsetHistory(string ReplicationId)
{
    /// <summary>
    /// What a replica must have. Ages count until the last sample, so the last writes of a master that hangs don't
    /// become due.
    /// </summary>
    public MasterOffsets Offsets
    {
        get
        {
            var last = Samples is [.., var sample] ? sample : null;
            var due = last is null ? null : LastSampleAt(last.Time - MasterOffsets.MaxLag);
            return new(ReplicationId, last?.Offset ?? 0, due?.Written ?? 0)
            {
                IsDueKnown = due is not null,
                PreviousId = PreviousId,
            };
        }
    }

    private string? PreviousId { get; init; }

    /// <summary>Oldest first.</summary>
    private IReadOnlyList<Sample> Samples { get; init; } = [];

    /// <summary>Adds a sample. Forgets those that are no longer needed, and all if the history has changed.</summary>
    /// <param name="info">The sections replication and persistence of INFO.</param>
    /// <param name="now">The time of the sample.</param>
    public OffsetHistory Add(InfoText info, TimeSpan now)
    {
        var next = new OffsetHistory(info.Text("master_replid")) { PreviousId = info.Text("master_replid2") };
        var offset = info.Number("master_repl_offset");
        var changes = new Changes(info.Number("rdb_changes_since_last_save"), info.Number("rdb_saves"));

        // A promotion changes the replication id, but the offsets go on.
        var isSameHistory = ReplicationId == next.ReplicationId || ReplicationId == next.PreviousId;
        if (!isSameHistory || Samples is not [.., var last] || offset < last.Offset)
            return next with { Samples = [new(now, offset, Written: offset, changes)] };

        var written = changes == last.Changes ? last.Written : offset;
        var neededSince = LastSampleAt(now - MasterOffsets.MaxLag)?.Time ?? TimeSpan.MinValue;
        var needed = Samples.Where(sample => sample.Time >= neededSince);
        return next with { Samples = [.. needed, new(now, offset, written, changes)] };
    }

    /// <summary>An offset that the server had already reached at this time; 0 if none is known.</summary>
    public long OffsetAt(TimeSpan time) => LastSampleAt(time)?.Offset ?? 0;

    private Sample? LastSampleAt(TimeSpan time) => Samples.LastOrDefault(sample => sample.Time <= time);

    /// <param name="Written">
    /// An offset that includes all writes so far. Pings and the messages of Sentinels only raise the other offset.
    /// </param>
    private sealed record Sample(TimeSpan Time, long Offset, long Written, Changes Changes);

    /// <summary>Counters that stay the same without writes. A save resets the first one.</summary>
    private sealed record Changes(long SinceSave, long Saves);
}

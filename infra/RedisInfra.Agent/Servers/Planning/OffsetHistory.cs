using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// A server's replication offsets in the last seconds. Redis only says when it has last heard a replica, and a replica
/// on a congested link is heard every second, however far behind it is. Pure.
/// </summary>
/// <param name="ReplicationId">The history to which the offsets belong.</param>
public sealed record OffsetHistory(string ReplicationId)
{
    /// <summary>The offset of the last sample; 0 without one.</summary>
    public long Latest => Samples is [.., var last] ? last.Offset : 0;

    /// <summary>Oldest first.</summary>
    private IReadOnlyList<Sample> Samples { get; init; } = [];

    /// <summary>Adds a sample. Forgets those that are no longer needed, and all if the history has changed.</summary>
    public OffsetHistory Add(string replicationId, long offset, TimeSpan now)
    {
        var neededSince = LastSampleAt(now - MasterOffsets.MaxLag)?.Time ?? TimeSpan.MinValue;
        var needed = replicationId == ReplicationId ? Samples.Where(sample => sample.Time >= neededSince) : [];
        return new(replicationId) { Samples = [.. needed, new(now, offset)] };
    }

    /// <summary>An offset that the server had already reached at this time; 0 if none is known.</summary>
    public long OffsetAt(TimeSpan time) => LastSampleAt(time)?.Offset ?? 0;

    private Sample? LastSampleAt(TimeSpan time) => Samples.LastOrDefault(sample => sample.Time <= time);

    private sealed record Sample(TimeSpan Time, long Offset);
}

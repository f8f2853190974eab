namespace RedisInfra.Components;

/// <summary>
/// A rule for snapshots (<c>save</c>): a snapshot is saved after this time if there were this many changes.
/// </summary>
/// <param name="After">The time since the last snapshot: whole seconds, 1 s to 7 days.</param>
/// <param name="Changes">The number of changes, 1 or more.</param>
public sealed record RedisSnapshotRule(TimeSpan After, int Changes);

using System.Globalization;

namespace RedisInfra.Components;

/// <summary>
/// The acknowledged writes that a single server can lose in a crash. A server that is stopped normally loses nothing,
/// unless nothing is persisted.
/// </summary>
/// <param name="WhenKilled">The time before a crash of the process whose writes can be lost; null if there is no
/// limit.</param>
/// <param name="Text">A description, also of a crash of the machine.</param>
internal sealed record DataLoss(TimeSpan? WhenKilled, string Text)
{
    /// <summary>
    /// The time for which Redis postpones a write to the file while the disk is busy with the last sync
    /// (flushAppendOnlyFile in aof.c).
    /// </summary>
    private static readonly TimeSpan s_slowDisk = TimeSpan.FromSeconds(2);

    public static DataLoss From(RedisStorage storage, RedisPersistence persistence)
    {
        if (persistence.IsNone)
            return new DataLoss(null, "each restart loses all data: nothing is persisted");
        var kept = Kept(persistence, storage is RedisStorage.Nfs);
        return storage is RedisStorage.Ephemeral
            ? kept with { Text = $"deleting the pod loses all data; {kept.Text}" }
            : kept;
    }

    private static DataLoss Kept(RedisPersistence persistence, bool isNfs) => persistence.AppendOnly switch
    {
        RedisAofSync.Always => new(TimeSpan.Zero, "a crash loses no acknowledged write (appendfsync always)"),
        RedisAofSync.EverySecond => new(
            s_slowDisk,
            "a crash loses the writes of about 1 s, or of up to 2 s when the disk is slow (appendfsync everysec)"
            + (isNfs ? "; of about 30 s if the machine crashes during a rewrite, when NFS isn't synced"
                : "")),
        // Linux writes a changed page to disk after 30 s (vm.dirty_expire_centisecs).
        RedisAofSync.BySystem => new(
            TimeSpan.Zero,
            "a crash of Redis loses nothing, a crash of the machine the writes of about 30 s (appendfsync no)"),
        _ => OfSnapshots(persistence.RulesOrDefaults),
    };

    private static DataLoss OfSnapshots(IReadOnlyList<RedisSnapshotRule> rules)
    {
        // Only a rule with a single change limits the time for which any write can stay unsaved.
        var maxUnsaved = rules.Where(rule => rule.Changes == 1).Select(rule => (TimeSpan?)rule.After).Min();
        var schedule = string.Join(", ", rules.Select(Format));
        var text = $"a crash loses the writes since the last snapshot, taken after {schedule}";
        if (maxUnsaved is null)
        {
            var fewestChanges = rules.Count == 0 ? 0 : rules.Min(rule => rule.Changes);
            text += $"; fewer than {Changes(fewestChanges)} may never be saved";
        }

        return new DataLoss(maxUnsaved, text);
    }

    private static string Format(RedisSnapshotRule rule) =>
        string.Create(CultureInfo.InvariantCulture, $"{rule.After.TotalSeconds:0} s with {Changes(rule.Changes)}");

    private static string Changes(int count) =>
        count == 1 ? "1 change" : string.Create(CultureInfo.InvariantCulture, $"{count} changes");
}

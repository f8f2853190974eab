using System.Globalization;

namespace RedisInfra.Components;

/// <summary>
/// The acknowledged writes that a single server can lose in a crash. A server that is stopped normally loses nothing,
/// unless nothing is persisted.
/// </summary>
internal static class DataLoss
{
    /// <summary>Describes a crash of the process, and a crash of the machine.</summary>
    public static string Describe(RedisStorage storage, RedisPersistence persistence)
    {
        if (persistence.IsNone)
            return "each restart loses all data: nothing is persisted";
        var loss = OfCrash(persistence, storage is RedisStorage.Nfs);
        return storage is RedisStorage.Ephemeral ? $"deleting the pod loses all data; {loss}" : loss;
    }

    private static string OfCrash(RedisPersistence persistence, bool isNfs) => persistence.AppendOnly switch
    {
        RedisAofSync.Always => "a crash loses no acknowledged write (appendfsync always)",
        // Redis postpones a write for up to 2 s while the disk is busy with a sync (flushAppendOnlyFile in aof.c).
        RedisAofSync.EverySecond =>
            "a crash loses the writes of about 1 s, or of up to 2 s when the disk is slow (appendfsync everysec)"
            + (isNfs ? "; of about 30 s if the machine crashes during a rewrite, when NFS isn't synced" : ""),
        // Linux writes a changed page to disk after 30 s (vm.dirty_expire_centisecs).
        RedisAofSync.BySystem =>
            "a crash of Redis loses nothing, a crash of the machine the writes of about 30 s (appendfsync no)",
        _ => OfSnapshots(persistence.RulesOrDefaults),
    };

    private static string OfSnapshots(IReadOnlyList<RedisSnapshotRule> rules)
    {
        var schedule = string.Join(", ", rules.Select(Format));
        var text = $"a crash loses the writes since the last snapshot, taken after {schedule}";
        // Only a rule with a single change limits the time for which any write can stay unsaved.
        if (rules.Any(rule => rule.Changes == 1))
            return text;

        var fewestChanges = rules.Count == 0 ? 0 : rules.Min(rule => rule.Changes);
        return $"{text}; fewer than {Changes(fewestChanges)} may never be saved";
    }

    private static string Format(RedisSnapshotRule rule) =>
        string.Create(CultureInfo.InvariantCulture, $"{rule.After.TotalSeconds:0} s with {Changes(rule.Changes)}");

    private static string Changes(int count) =>
        count == 1 ? "1 change" : string.Create(CultureInfo.InvariantCulture, $"{count} changes");
}

using RedisInfra.Model.Backups.Format;

namespace RedisInfra.Model.Backups.History;

/// <summary>
/// If the newest manifest can't be read, a new backup can't be compared with it. The new backup names it as
/// <see cref="BackupManifest.Unread"/>, and is kept until the counts of both can be compared.
/// </summary>
internal static class LateHolds
{
    /// <summary>The ids of the unreadable backups that may be the real predecessor of a new backup.</summary>
    /// <param name="stored">All folders.</param>
    /// <param name="predecessor">The newest readable backup of the deployment.</param>
    public static List<string> FindUnread(IReadOnlyList<StoredBackup> stored, StoredBackup? predecessor)
    {
        var since = predecessor is null ? DateTimeOffset.MinValue : StoredBackup.TimeOf(predecessor.Id);
        return [.. Unreadable(stored).Where(id => StoredBackup.TimeOf(id) >= since)];
    }

    /// <summary>The ids of the backups that wait for a comparison, or prove a hold that isn't stored yet.</summary>
    /// <param name="stored">All folders.</param>
    /// <param name="newestFirst">The backups of one deployment.</param>
    public static IEnumerable<string> FindStillNeeded(
        IReadOnlyList<StoredBackup> stored, IReadOnlyList<StoredBackup> newestFirst)
    {
        var waiting = Unreadable(stored)
            .Select(id => newestFirst.LastOrDefault(backup => backup.Manifest!.Unread.Contains(id)));
        var proving = Find(newestFirst)
            .Select(held => newestFirst.TakeWhile(backup => backup.Id != held.Id).Last());
        return waiting.Concat(proving).OfType<StoredBackup>().Select(backup => backup.Id);
    }

    /// <summary>The backups that turn out to precede a drop, each with a hold that isn't stored yet.</summary>
    /// <param name="newestFirst">The backups of one deployment.</param>
    public static IEnumerable<StoredBackup> Find(IReadOnlyList<StoredBackup> newestFirst)
    {
        foreach (var (successor, backup) in newestFirst.Zip(newestFirst.Skip(1)))
        {
            var wasSkipped = successor.Manifest!.Unread.Contains(backup.Id);
            var hasNoHold = backup is { Hold: null, IsHoldUnreadable: false } || backup.IsHeldBySuccessor();
            if (wasSkipped && hasNoHold && KeyDrops.Find(backup.Manifest!, successor.Manifest!, []) is { } hold)
                yield return backup with { Hold = hold };
        }
    }

    /// <summary>All folders, with the late holds of all deployments.</summary>
    public static IEnumerable<StoredBackup> Apply(IReadOnlyList<StoredBackup> stored) => stored
        .Where(backup => backup.Manifest is not null)
        .GroupBy(backup => (backup.Manifest!.Origin(), backup.NamedFingerprint))
        .SelectMany(ofOrigin => Find(BackupOrder.NewestFirst(ofOrigin)))
        .UnionBy(stored, backup => backup.Id);

    private static IEnumerable<string> Unreadable(IReadOnlyList<StoredBackup> stored) =>
        stored.Where(backup => backup.MayBecomeReadable()).Select(backup => backup.Id);
}

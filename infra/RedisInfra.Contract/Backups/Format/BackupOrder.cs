namespace RedisInfra.Contract.Backups.Format;

/// <summary>The order in which backups were taken. Their times may come from wrong clocks.</summary>
public static class BackupOrder
{
    /// <summary>No clock gives such a number. Counting on from it might make the next manifests invalid.</summary>
    private const long MaxSequence = 1L << 49;

    /// <summary>An id only has whole seconds.</summary>
    private const int MillisecondsPerId = 1000;

    /// <summary>
    /// Sorts backups by <see cref="BackupManifest.Sequence"/>. A folder without a readable manifest only has the time
    /// in its id, so it comes first if that is later than the time of the newest readable backup, and last otherwise.
    /// </summary>
    public static List<StoredBackup> NewestFirst(IEnumerable<StoredBackup> backups)
    {
        var byReadability = backups.ToLookup(backup => backup.Manifest is not null);
        var readable = byReadability[true].OrderByDescending(backup => backup.Manifest!.Sequence)
            .ThenByDescending(backup => backup.Manifest!.Time).ToList();
        var others = byReadability[false].OrderByDescending(backup => backup.Id, StringComparer.Ordinal).ToList();
        var newestTime = readable.FirstOrDefault()?.Manifest!.Time ?? DateTimeOffset.MinValue;
        var newer = others.FindAll(backup => StoredBackup.TimeOf(backup.Id) > newestTime);
        return [.. newer, .. readable, .. others.Skip(newer.Count)];
    }

    /// <summary>The <see cref="BackupManifest.Sequence"/> of a new backup with the given time.</summary>
    internal static long NextSequence(IReadOnlyList<StoredBackup> stored, DateTimeOffset time)
    {
        // A manifest that can't be read at the moment may have taken the time in its id, or the next number. That
        // includes a damaged manifest, which somebody may put back.
        var unknown = stored.Where(backup => backup is { Manifest: null, IsUnreadable: true, Unverified: null })
            .Select(backup => StoredBackup.TimeOf(backup.Id)?.ToUnixTimeMilliseconds() + MillisecondsPerId).ToList();
        var highest = stored.Select(backup => backup.Manifest?.Sequence)
            .Concat(unknown).Where(sequence => sequence < MaxSequence).Max();
        return Math.Max(time.ToUnixTimeMilliseconds(), (highest ?? 0) + unknown.Count + 1);
    }
}

using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>Describes the stored backups for <c>redisinfra backup list</c>.</summary>
public static class BackupListing
{
    /// <summary>The rows, oldest first. A folder without a manifest is no backup, and only has one if it is held.
    /// </summary>
    public static List<BackupRow> RowsOf(IReadOnlyList<StoredBackup> stored, BackupSettings settings)
    {
        var holds = new BackupHolds(stored);
        var drops = holds.Held.ToDictionary(hold => hold.Id, holds.Describe);
        var deleted = drops.Keys.Select(id => new StoredBackup(id, Manifest: null));
        var shown = BackupOrder.NewestFirst(stored.UnionBy(deleted, backup => backup.Id))
            .Where(backup => backup.Manifest is not null || backup.IsUnreadable || drops.ContainsKey(backup.Id));
        return [.. shown.Reverse().Select(backup => RowOf(backup, settings, drops.GetValueOrDefault(backup.Id)))];
    }

    private static BackupRow RowOf(StoredBackup backup, BackupSettings settings, string? drop)
    {
        var row = backup.Manifest is { } manifest ? Describe(backup, manifest) : Unknown(backup.Id);
        return row with
        {
            SignatureFault = backup.SignatureFault == SignatureFault.None ? null : backup.SignatureFault,
            Held = drop,
            Unreadable = backup.IsUnreadable ? backup.UnreadableReason : null,
            KeyFingerprint = backup.NamedFingerprint == BackupKey.None ? null : backup.NamedFingerprint,
            NeedsOtherKey = backup.NeedsOtherKey,
            ClusterIdentity = backup.Manifest?.ClusterIdentity,
            ForeignBecause = ForeignBackups.ReasonFor(backup, settings),
        };
    }

    private static BackupRow Unknown(string id)
    {
        var time = StoredBackup.TimeOf(id).GetValueOrDefault();
        return new(id, time, Deployment: "", Server: "", Shards: 0, Keys: 0, Bytes: 0, IsEncrypted: false);
    }

    private static BackupRow Describe(StoredBackup backup, BackupManifest manifest)
    {
        return new(
            backup.Id, manifest.Time, manifest.Deployment,
            Server: string.Join(", ", manifest.Files.Select(file => file.Server).Distinct()),
            Shards: manifest.Files.Count,
            Keys: manifest.Files.Sum(file => file.Keys),
            Bytes: manifest.Files.Sum(file => file.Bytes),
            manifest.IsEncrypted, backup.Test);
    }
}

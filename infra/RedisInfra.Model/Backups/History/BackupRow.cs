using RedisInfra.Model.Backups.Format;

namespace RedisInfra.Model.Backups.History;

/// <summary>A backup in a list.</summary>
/// <param name="Id">The backup's name.</param>
/// <param name="Time">The moment of the backup's data.</param>
/// <param name="Deployment">"namespace/name" of the deployment that it is from.</param>
/// <param name="Server">The server that wrote it, such as "redis 8.2.1".</param>
/// <param name="Shards">The number of the backup's files.</param>
/// <param name="Keys">The keys in all of them.</param>
/// <param name="Bytes">Their size.</param>
/// <param name="IsEncrypted">Whether they are encrypted.</param>
/// <param name="Test">The backup's latest test restore; null if it had none.</param>
public sealed record BackupRow(
    string Id, DateTimeOffset Time, string Deployment, string Server, int Shards, long Keys, long Bytes,
    bool IsEncrypted, RestoreTest? Test = null)
{
    /// <summary>
    /// What is wrong with the manifest's signature; null if nothing is. If there is a fault, only the backup's id and
    /// time are known.
    /// </summary>
    public SignatureFault? SignatureFault { get; init; }

    /// <summary>
    /// Why the manifest or another file that describes the backup can't be used; null if all can. Without a manifest,
    /// only the backup's id and time are known, and it has no shards.
    /// </summary>
    public string? Unreadable { get; init; }

    /// <summary>The fingerprint of the key that it needs; null if it isn't encrypted, or if that isn't known.</summary>
    public string? KeyFingerprint { get; init; }

    /// <summary>See <see cref="StoredBackup.NeedsOtherKey"/>. Such a backup may be intact.</summary>
    public bool NeedsOtherKey { get; init; }

    /// <summary>The identity of the Kubernetes cluster that it is from; null if that isn't known.</summary>
    public string? ClusterIdentity { get; init; }

    /// <summary>See <see cref="ForeignBackups.ReasonFor"/>.</summary>
    public string? ForeignBecause { get; init; }

    /// <summary>Sentences about the drop of keys after which the backup is held; null if it isn't held.</summary>
    public string? Held { get; init; }

    /// <summary>The rows, oldest first. A folder without a manifest is no backup, and only has one if it is held.
    /// </summary>
    public static List<BackupRow> From(IReadOnlyList<StoredBackup> stored, BackupSettings settings)
    {
        var holds = new BackupHolds(stored);
        var drops = holds.Held.ToDictionary(hold => hold.Id, holds.Describe);
        var deleted = drops.Keys.Select(id => new StoredBackup(id, Manifest: null));
        var shown = BackupOrder.NewestFirst(stored.UnionBy(deleted, backup => backup.Id))
            .Where(backup => backup.Manifest is not null || backup.IsUnreadable || drops.ContainsKey(backup.Id));
        return [.. shown.Reverse().Select(backup => From(backup, settings, drops.GetValueOrDefault(backup.Id)))];
    }

    private static BackupRow From(StoredBackup backup, BackupSettings settings, string? drop)
    {
        var row = backup.Manifest is { } manifest ? Describe(backup, manifest) : Unknown(backup.Id);
        return row with
        {
            SignatureFault = backup.SignatureFault == Format.SignatureFault.None ? null : backup.SignatureFault,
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

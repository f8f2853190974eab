using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups;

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

    /// <summary>Why the backup isn't one of this deployment's own; null if nothing shows that.</summary>
    public string? ForeignBecause { get; init; }

    /// <summary>Sentences about the drop of keys after which the backup is held; null if it isn't held.</summary>
    public string? Held { get; init; }
}

/// <summary>The result of the Job that lists backups.</summary>
public sealed record BackupList(IReadOnlyList<BackupRow> Backups) : IDocument;

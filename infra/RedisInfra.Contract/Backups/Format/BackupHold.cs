using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// Says that keys have disappeared after a backup. The manifest of the backup that lacks the keys lists the hold, and
/// so do the later manifests, until a <see cref="BackupRelease"/>. These backups are the hold's witnesses.
/// </summary>
/// <param name="Id">The held backup.</param>
/// <param name="Origin">The <see cref="BackupManifest.Origin"/> of the held backup.</param>
/// <param name="Sequence">The <see cref="BackupManifest.Sequence"/> of the backup that lacked the keys.</param>
/// <param name="Drop">What has disappeared: "shard-1 had 666 keys without a TTL, of which none is left".</param>
public sealed record BackupHold(string Id, string Origin, long Sequence, string Drop)
{
    /// <summary>The most characters in <see cref="Drop"/>.</summary>
    public const int MaxDropLength = 900;

    /// <summary>Whether a drop just couldn't be ruled out. <see cref="Drop"/> then says why.</summary>
    public bool IsUncertain { get; init; }
}

/// <summary>
/// Ends holds that the manifest in the same folder lists. A hold lasts as long as any manifest lists it without a
/// release, so deleting or damaging this file can only bring a hold back.
/// </summary>
/// <param name="Backups">The ids of the released backups.</param>
public sealed record BackupRelease(IReadOnlyList<string> Backups) : IDocument
{
    /// <summary>Its name in the folder of a witness.</summary>
    public const string FileName = "release.json";
}

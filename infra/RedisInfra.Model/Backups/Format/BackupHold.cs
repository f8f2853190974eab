namespace RedisInfra.Model.Backups.Format;

/// <summary>
/// Says that keys have disappeared after a backup. It is stored beside that backup's manifest, so it doesn't depend on
/// any other backup.
/// </summary>
/// <param name="Sequence">The <see cref="BackupManifest.Sequence"/> of the backup that lacked the keys.</param>
/// <param name="Origin">The <see cref="BackupManifest.Origin"/> of the backup that lacked the keys.</param>
/// <param name="Drop">What has disappeared: "shard-1 had 666 keys without a TTL, of which none is left".</param>
public sealed record BackupHold(long Sequence, string Origin, string Drop)
{
    /// <summary>Its name in the folder of its backup.</summary>
    public const string FileName = "hold.json";

    /// <summary>Whether a drop just couldn't be ruled out. <see cref="Drop"/> then says why.</summary>
    public bool IsUncertain { get; init; }

    /// <summary>When somebody released the backup; null while it is held.</summary>
    public DateTimeOffset? Released { get; init; }
}

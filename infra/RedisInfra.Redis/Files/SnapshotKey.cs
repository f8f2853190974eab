namespace RedisInfra.Redis.Files;

/// <summary>A key of a snapshot (RDB). Its value isn't in memory, and is read when it is sent.</summary>
/// <param name="Database">The number of its database.</param>
/// <param name="Name">The key itself.</param>
/// <param name="Expiry">The Unix time in milliseconds at which the key expires; -1 for never.</param>
/// <param name="Value">Its value.</param>
internal sealed record SnapshotKey(int Database, ReadOnlyMemory<byte> Name, long Expiry, SnapshotValue Value)
{
    public const long NoExpiry = -1;

    /// <summary>The expiry time for RESTORE with ABSTTL, for which 0 means never.</summary>
    public long RestoreExpiry => Expiry == NoExpiry ? 0 : Expiry;

    /// <summary>
    /// Whether the key can vanish by itself. Fields only expire in the encodings of hashes that were added after Redis
    /// and Valkey had split.
    /// </summary>
    public bool MayExpire => Expiry != NoExpiry || (Value.Type == "hash" && Value.Encoding > DumpFormat.LastCommonType);
}

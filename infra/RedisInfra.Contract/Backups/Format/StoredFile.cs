namespace RedisInfra.Contract.Backups.Format;

/// <summary>One of the <see cref="StoredBackup.FileNames"/> in the folder of a backup.</summary>
/// <param name="Name">The file's name in that folder.</param>
/// <param name="Text">The file's content; "" if it couldn't be read.</param>
public sealed record StoredFile(string Name, string Text)
{
    /// <summary>A larger file isn't read. A manifest needs less than 1 KiB for each shard.</summary>
    public const int MaxBytes = 4 << 20;

    /// <summary>
    /// Why the file couldn't be read; null if it was read. After a failure, it isn't even known whether it exists.
    /// </summary>
    public string? ReadFailure { get; init; }
}

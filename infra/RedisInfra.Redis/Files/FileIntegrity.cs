namespace RedisInfra.Redis.Files;

/// <summary>The result of reading all files that a server loads.</summary>
/// <param name="Damage">What is damaged, and how much of it; null if nothing is.</param>
/// <param name="Truncation">The file and the length to which it must be cut; null if that wouldn't help.</param>
public sealed record FileIntegrity(string? Damage, (string File, long Length)? Truncation = null)
{
    /// <summary>Nothing is damaged.</summary>
    public static FileIntegrity Intact { get; } = new(Damage: null);

    /// <summary>How many bytes the <see cref="Truncation"/> removes.</summary>
    public long BytesToCut { get; init; }

    /// <summary>
    /// The zeros between two commands of an AOF that cause the damage; null for other damage. When its disk is full,
    /// Redis truncates a partly written command, but later writes the whole command at the old position in the file.
    /// After a power failure, a file system can leave zeros at the end, where an incomplete command belongs to the gap.
    /// </summary>
    public (string File, long Start, long End)? Gap { get; init; }
}

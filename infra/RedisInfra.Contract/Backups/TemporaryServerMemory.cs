namespace RedisInfra.Contract.Backups;

/// <summary>The memory of the server that loads the files of a backup in a Job.</summary>
public static class TemporaryServerMemory
{
    public const long Reserve = 96 << 20;

    /// <summary>The bytes of memory that a temporary server needs for the file of a server that used so many.</summary>
    public static long For(long usedMemory) => Reserve + ToLoad(usedMemory);

    /// <summary>A server that loads a file needs more memory than the keys, for example for fragmentation.</summary>
    public static long ToLoad(long bytes) => bytes * 13 / 10;
}

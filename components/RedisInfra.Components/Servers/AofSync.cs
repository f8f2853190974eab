namespace RedisInfra.Components;

/// <summary>When the append-only file is written to disk (<c>appendonly</c>, <c>appendfsync</c>).</summary>
public enum AofSync
{
    /// <summary>No append-only file.</summary>
    Off,

    /// <summary>
    /// Every second. A crash of the machine loses the writes of about one second, or of two when the disk is slow.
    /// </summary>
    EverySecond,

    /// <summary>Before each reply. A crash loses no acknowledged write, but every write waits for the disk.</summary>
    Always,

    /// <summary>
    /// When the operating system decides (<c>appendfsync no</c>). A crash of the machine loses the writes of about 30 s
    /// on Linux; a crash of Redis alone loses nothing.
    /// </summary>
    BySystem,
}

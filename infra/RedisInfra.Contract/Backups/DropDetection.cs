namespace RedisInfra.Contract.Backups;

/// <summary>How a backup finds out that keys have disappeared: see the agent's <c>KeyDrops</c>.</summary>
public enum DropDetection
{
    /// <summary>By the numbers of keys, and by a sample of their names.</summary>
    Names,

    /// <summary>Only by the numbers of keys.</summary>
    Counts,

    /// <summary>Not at all.</summary>
    None,
}

namespace RedisInfra.Components;

/// <summary>How a backup finds out that over half of a shard's keys without a TTL have disappeared.</summary>
public enum RedisDropDetection
{
    /// <summary>By the numbers of keys, and by a sample of their names, which also works if new keys arrive.</summary>
    Names,

    /// <summary>Only by the numbers of keys. Use it if most keys are replaced between two backups.</summary>
    Counts,

    /// <summary>Not at all, so backups of emptied servers displace the good ones. Use it for a queue.</summary>
    None,
}

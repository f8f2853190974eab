namespace RedisInfra.Model.Backups;

/// <summary>How a backup finds out that keys have disappeared: see <see cref="History.KeyDrops"/>.</summary>
public enum DropDetection
{
    /// <summary>By the numbers of keys, and by a sample of their names.</summary>
    Names,

    /// <summary>Only by the numbers of keys.</summary>
    Counts,

    /// <summary>Not at all.</summary>
    None,
}

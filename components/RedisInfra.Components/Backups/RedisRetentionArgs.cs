using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Which backups are kept. One rule is enough to keep a backup, and the newest one that has passed a test always
/// stays. Only days, weeks and months that have a backup count.
/// </summary>
public sealed class RedisRetentionArgs : ResourceArgs
{
    /// <summary>So many of the newest backups.</summary>
    /// <value>1 or more; 24 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int Last { get; set; } = 24;

    /// <summary>The last backup of each of so many days.</summary>
    /// <value>14 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int Daily { get; set; } = 14;

    /// <summary>The last backup of each of so many weeks.</summary>
    /// <value>0 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int Weekly { get; set; }

    /// <summary>The last backup of each of so many months.</summary>
    /// <value>0 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int Monthly { get; set; }
}

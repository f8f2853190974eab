namespace RedisInfra.Bench.Backups;

/// <summary>One round of <see cref="BackupBench"/>. Times are in seconds, and memory is in MiB.</summary>
public sealed record BackupBenchRow
{
    /// <summary>The Job that takes a backup.</summary>
    public double Backup { get; init; }

    /// <summary><c>redis-cli --rdb</c> of all shards at once, and then <c>rclone copy</c>.</summary>
    public double RdbAndUpload { get; init; }

    /// <summary>The longest wait of a writer during another backup.</summary>
    public double LongestWait { get; init; }

    /// <summary>The Job that restores into more shards, with its download.</summary>
    public double Restore { get; init; }

    /// <summary>The same Job with as many shards as the backup has.</summary>
    public double SameShapeRestore { get; init; }

    /// <summary><c>redis-cli --cluster import</c> of all loaded files at once; null if it wasn't timed.</summary>
    public double? Import { get; init; }

    /// <summary>One server for each file loads it, all at once.</summary>
    public double Load { get; init; }

    /// <summary>The peak memory of the agent in a backup.</summary>
    public double BackupAgent { get; init; }

    /// <summary>The peak memory of the agent in a restore.</summary>
    public double RestoreAgent { get; init; }

    /// <summary>The peak memory of rclone in either.</summary>
    public double Rclone { get; init; }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A restore into servers without keys, whatever the topology and the version that the files are from. It runs once:
/// only another folder, backup or list of files makes it run again.
/// </summary>
public sealed class RedisRestoreArgs : RedisJobArgs
{
    /// <summary>Where the backups or the files are. A folder that is set is the exact one, also for a pool.</summary>
    /// <value>A bucket, a claim or an NFS export.</value>
    [OnChange(ChangeKind.Live)]
    public required RedisBackupTarget From { get; set; }

    /// <summary>The backup to restore. Set either this or <see cref="Files"/>.</summary>
    /// <value>Its id, or latest for the newest one at the first update; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? Backup { get; set; }

    /// <summary>Plain RDB files to restore, such as those of another tool. They can't be combined with a key.</summary>
    /// <value>Their paths in the folder; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public IReadOnlyList<string> Files { get; set; } = [];

    /// <summary>
    /// The image of the temporary server that loads the files. Set it if they are from a newer version or from the
    /// other engine.
    /// </summary>
    /// <value>repository:tag, never latest; the image of the deployment unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? ServerImage { get; set; }

    /// <summary>The memory of that server. It loads one file at a time.</summary>
    /// <value>Bytes; what the largest file is expected to need unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<Quantity>? ServerMemory { get; set; }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Fills a new deployment from files of any topology and version. It runs once, and only into empty servers. To bring
/// back keys that a running deployment has lost, use the command <c>redisinfra restore</c>.
/// </summary>
public sealed class RedisRestoreArgs : RedisJobArgs
{
    /// <summary>
    /// Where the backups or the files are. If a folder is set, exactly that folder is used: no subfolder is added for a
    /// pool.
    /// </summary>
    /// <value>A bucket, a PVC or an NFS export.</value>
    [OnChange(ChangeKind.Live)]
    public required RedisBackupTarget From { get; set; }

    /// <summary>The backup to restore. Set either this or <see cref="Files"/>.</summary>
    /// <value>Its id, or latest for the newest one at the first update; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? Backup { get; set; }

    /// <summary>
    /// Plain RDB files to restore, such as the files of another tool. They can't be combined with an encryption key.
    /// </summary>
    /// <value>Their paths in the folder; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public List<string> Files { get; set; } = [];

    /// <summary>
    /// The image of the temporary server that loads the files. Set it if the files are from a newer version or from the
    /// other engine.
    /// </summary>
    /// <value>repository:tag, never latest; the image of the deployment unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? ServerImage { get; set; }

    /// <summary>The memory of the temporary server that loads the files of a restore, one file at a time.</summary>
    /// <value>A size such as 2Gi; what the largest file is expected to need unless set.</value>
    [OnChange(ChangeKind.Live), Amount]
    public Input<string>? ServerMemory { get; set; }
}

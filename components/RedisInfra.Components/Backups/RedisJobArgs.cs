using Pulumi;

namespace RedisInfra.Components;

/// <summary>What the Jobs of backups and restores have in common.</summary>
public abstract class RedisJobArgs : ResourceArgs
{
    private protected RedisJobArgs()
    {
    }

    /// <summary>
    /// The name of a Secret whose entry <c>key</c> encrypts and signs the backups. Backups that aren't signed with this
    /// key are refused. Keep a copy of the key somewhere else: nobody can read the backups without it.
    /// </summary>
    /// <value>None unless set: RedisInfra doesn't encrypt the backups.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? EncryptionSecretName { get; set; }

    /// <summary>Annotations of the Jobs' ServiceAccount, which give it an identity in a cloud.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> ServiceAccountAnnotations { get; set; } = new();

    /// <summary>The time after which a Job is stopped and counts as failed.</summary>
    /// <value>1 min to 12 h, or to 7 days for a restore; 2 h unless set, and more for large data.</value>
    [OnChange(ChangeKind.Live)]
    public TimeSpan? Timeout { get; set; }

    /// <summary>The size of a PVC for each Job. It must hold the snapshots of all shards.</summary>
    /// <value>A size such as 2Gi; none unless set: Jobs use the disk of their node.</value>
    [OnChange(ChangeKind.Live), Amount]
    public Input<string>? ScratchSize { get; set; }

    /// <summary>The storage class of the PVC in which a Job keeps the snapshots.</summary>
    /// <value>The Kubernetes cluster's default class unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? ScratchStorageClass { get; set; }

    /// <summary>
    /// How much of its node's disk a Job without a PVC may use: its request and limit of ephemeral storage. 256Mi of
    /// that are for logs and manifests.
    /// </summary>
    /// <value>
    /// A size, at least 512Mi; enough for the memory of all masters, or for the files of a restore unless set.
    /// </value>
    [OnChange(ChangeKind.Live), Amount]
    public Input<string>? ScratchLimit { get; set; }

    /// <summary>The image of rclone, which moves the files.</summary>
    /// <value>repository:tag, never latest; <see cref="Images.Rclone"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string> Image { get; set; } = Images.Rclone;

    /// <summary>
    /// Memory and CPU of rclone. The agent gets the same amounts. Neither needs more for a larger data set.
    /// </summary>
    /// <value>256Mi and 100m unless set.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    internal ContainerResources EffectiveResources => Resources.OrDefaults("256Mi", "100m");
}

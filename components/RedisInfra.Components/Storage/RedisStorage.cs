using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The storage of the members' data: <see cref="Claims"/>, <see cref="Nfs"/> or <see cref="Ephemeral"/>.
/// </summary>
public abstract class RedisStorage
{
    private RedisStorage()
    {
    }

    /// <summary>A PersistentVolumeClaim for each member, from a storage class.</summary>
    public sealed class Claims : RedisStorage
    {
        /// <summary>
        /// The size of each member's volume. You can increase the size while the pods run, if the storage class allows
        /// volume expansion. A smaller size is refused.
        /// </summary>
        /// <value>
        /// A size, for Redis with persistence at least four times maxmemory plus 64Mi; 8Gi unless set.
        /// </value>
        [OnChange(ChangeKind.Live | ChangeKind.Refused), Amount]
        public Input<string> Size { get; init; } = "8Gi";

        /// <summary>The name of the storage class. It can't be changed later.</summary>
        /// <value>The Kubernetes cluster's default class unless set.</value>
        [OnChange(ChangeKind.Refused)]
        public Input<string>? StorageClass { get; init; }

        /// <summary>
        /// Whether the PVCs and their data are kept when members are removed or the deployment is destroyed.
        /// </summary>
        /// <value><see cref="RedisRetentionPolicy.Retain"/> unless set.</value>
        [OnChange(ChangeKind.Nothing)]
        public RedisRetentionPolicy RetentionPolicy { get; init; }
    }

    /// <summary>
    /// A folder on an NFS server for each member, with the name of its pod. Each static volume and its PVC name each
    /// other, so nothing else can bind them. The pods' user (999) must be able to write to the export, or the export
    /// must squash all users to a user that can write, because RedisInfra never changes the owner of a file. The files
    /// stay when a member is removed or everything is destroyed, and a later member with the same name uses them again.
    /// </summary>
    public sealed class Nfs : RedisStorage
    {
        /// <summary>The NFS server. It can't be changed once the servers exist.</summary>
        /// <value>A host name or address.</value>
        [OnChange(ChangeKind.Refused)]
        public required Input<string> Server { get; init; }

        /// <summary>
        /// The exported folder, or the folder that contains the members' exports. It can't be changed once the servers
        /// exist.
        /// </summary>
        /// <value>An absolute path on the server.</value>
        [OnChange(ChangeKind.Refused)]
        public required Input<string> Path { get; init; }

        /// <summary>
        /// Whether each member has its own export or folder, below <see cref="Path"/> and with the name of its pod:
        /// <c>/export/redis/orders-0</c>. You must create these exports or folders. No pod can see the files of another
        /// pod. This choice can't be changed later.
        /// </summary>
        /// <value>false unless set: all members use one export, in which each pod creates its folder.</value>
        [OnChange(ChangeKind.Refused)]
        public bool ExportPerMember { get; init; }

        /// <summary>
        /// An existing PVC for this export, such as that of an <see cref="NfsVolume"/>, which no other pod should
        /// mount. It can't be changed later, and can't be combined with <see cref="ExportPerMember"/>.
        /// </summary>
        /// <value>Its name; none unless set: the deployment declares its own volumes and PVCs.</value>
        [OnChange(ChangeKind.Refused)]
        public Input<string>? PvcName { get; init; }

        /// <summary>
        /// The size that Kubernetes shows for each volume. NFS doesn't enforce it, so it can be changed at any time.
        /// </summary>
        /// <value>A size such as 2Gi; 8Gi unless set.</value>
        [OnChange(ChangeKind.Live), Amount]
        public Input<string> Size { get; init; } = NfsExport.DefaultSize;

        /// <summary>The mount options.</summary>
        /// <value>
        /// <c>hard</c>, <c>noexec</c>, <c>nosuid</c> and <c>nodev</c> unless set. <c>soft</c> is refused because it
        /// loses writes when the server is slow, and <c>ro</c> because Redis must write.
        /// </value>
        [OnChange(ChangeKind.Live)]
        public InputList<string> MountOptions { get; init; } = NfsExport.DefaultMountOptions;
    }

    /// <summary>A folder on the node that is deleted with the pod. The data then survives only on replicas.</summary>
    public sealed class Ephemeral : RedisStorage
    {
        /// <summary>The amount that a pod can write before Kubernetes evicts it.</summary>
        /// <value>
        /// A size, for Redis with persistence at least four times maxmemory plus 64Mi; no limit unless set.
        /// </value>
        [OnChange(ChangeKind.Restart), Amount]
        public Input<string>? SizeLimit { get; init; }
    }
}

/// <summary>What happens to the PVCs of removed members, and of a destroyed deployment.</summary>
public enum RedisRetentionPolicy
{
    /// <summary>The PVCs are kept, and <c>destroy</c> lists them.</summary>
    Retain,

    /// <summary>The PVCs are deleted with their data.</summary>
    Delete,
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of an <see cref="NfsVolume"/>.</summary>
public sealed class NfsVolumeArgs : ResourceArgs
{
    /// <summary>The name of the PVC.</summary>
    /// <value>A DNS label; the Pulumi name unless set.</value>
    public string? Name { get; set; }

    /// <summary>The namespace of the PVC, which must exist.</summary>
    /// <value>A DNS label; the stack's namespace (kubernetes:namespace) or default unless set.</value>
    public Input<string>? Namespace { get; set; }

    /// <summary>Labels of the PersistentVolume and of the PVC.</summary>
    /// <value>Any labels that RedisInfra doesn't set itself; none unless set.</value>
    public InputMap<string> Labels { get; set; } = new();

    /// <summary>
    /// The NFS server. It can't be changed later, and neither can <see cref="Path"/>, <see cref="Name"/> and
    /// <see cref="Namespace"/>: declare another volume instead.
    /// </summary>
    /// <value>A host name or address.</value>
    public required Input<string> Server { get; set; }

    /// <summary>The exported folder, which must exist. For Redis, user 999 must be able to write to it.</summary>
    /// <value>An absolute path on the server.</value>
    public required Input<string> Path { get; set; }

    /// <summary>The size that Kubernetes shows. NFS doesn't enforce it, so it can be changed at any time.</summary>
    /// <value>A size such as 2Gi; 8Gi unless set.</value>
    [Amount]
    public Input<string> Size { get; set; } = NfsExport.DefaultSize;

    /// <summary>The mount options.</summary>
    /// <value>
    /// <c>hard</c>, <c>noexec</c>, <c>nosuid</c> and <c>nodev</c> unless set. <c>soft</c> is refused because it loses
    /// writes when the server is slow. <c>ro</c> is refused, too: set readOnly in the pod instead.
    /// </value>
    public InputList<string> MountOptions { get; set; } = NfsExport.DefaultMountOptions;

    internal RedisStorage.Nfs Export(Input<string>? pvcName = null) =>
        new() { Server = Server, Path = Path, Size = Size, MountOptions = MountOptions, PvcName = pvcName };
}

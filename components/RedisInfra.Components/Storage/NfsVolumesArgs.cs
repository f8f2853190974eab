using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="NfsVolumes"/>.</summary>
internal sealed class NfsVolumesArgs : ResourceArgs
{
    /// <summary>The NFS server, the path, and whether the members share an export.</summary>
    public required RedisStorage.Nfs Export { get; set; }

    /// <summary>The namespace of the claims. It must exist.</summary>
    /// <value>A DNS label; that of the stack (kubernetes:namespace) or default unless set.</value>
    public Input<string>? Namespace { get; set; }

    /// <summary>
    /// The names of the pods that get a volume. If a name is removed, its volume and claim are deleted, and the files
    /// stay.
    /// </summary>
    /// <value>DNS labels; none unless set: then there is one volume, which many pods can write to.</value>
    public IReadOnlyList<string> Members { get; set; } = [];

    /// <summary>
    /// The first part of the claims' names, before the member's name. For a StatefulSet this is the name of its claim
    /// template, so that it finds the claims.
    /// </summary>
    /// <value>A DNS label; "data" unless set.</value>
    public string ClaimTemplate { get; set; } = "data";
}

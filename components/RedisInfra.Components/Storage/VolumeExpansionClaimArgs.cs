using Pulumi;

namespace RedisInfra.Components;

/// <summary>A claim template or a claim of <see cref="VolumeExpansionArgs"/>.</summary>
internal sealed class VolumeExpansionClaimArgs : ResourceArgs
{
    /// <summary>The name of the claim template or claim.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The declared size.</summary>
    /// <value>A Kubernetes quantity in bytes, such as 10Gi.</value>
    [Input("size", required: true)]
    public Input<string> Size { get; set; } = null!;

    /// <summary>The declared storage class.</summary>
    /// <value>A name; the Kubernetes cluster's default class unless set.</value>
    [Input("storageClass")]
    public Input<string>? StorageClass { get; set; }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>A storage class that claims use, for <see cref="PreflightArgs"/>.</summary>
internal sealed class PreflightClaimArgs : ResourceArgs
{
    /// <summary>The component's argument with the storage class, for messages.</summary>
    [Input("argument", required: true)]
    public Input<string> Argument { get; set; } = null!;

    /// <summary>The storage class.</summary>
    /// <value>A name, or "" for volumes without a class; the Kubernetes cluster's default class unless set.</value>
    [Input("storageClass")]
    public Input<string>? StorageClass { get; set; }
}

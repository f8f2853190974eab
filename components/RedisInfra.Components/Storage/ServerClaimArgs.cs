using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="ServerClaim"/>.</summary>
internal sealed class ServerClaimArgs : ResourceArgs
{
    /// <summary>The name of the claim.</summary>
    [Input("name", required: true), Identity]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The Kubernetes cluster, the namespace, and whether the claim is kept.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The labels of the claim. An existing one must have them.</summary>
    [Input("labels", required: true)]
    public InputMap<string> Labels { get; set; } = new();

    /// <summary>The size of a new claim.</summary>
    [Input("size", required: true)]
    public Input<string> Size { get; set; } = null!;

    /// <summary>The class of a new claim; null for the default one.</summary>
    [Input("storageClass")]
    public Input<string>? StorageClass { get; set; }
}

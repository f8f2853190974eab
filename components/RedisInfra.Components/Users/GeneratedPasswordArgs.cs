using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="GeneratedPassword"/>.</summary>
internal sealed class GeneratedPasswordArgs : ResourceArgs
{
    /// <summary>The key of the copy in the deployment's Secret.</summary>
    [Input("key", required: true), Identity]
    public Input<string> Key { get; set; } = null!;

    /// <summary>The password if the deployment has none yet. A later change has no effect.</summary>
    [Input("initial", required: true), Secret]
    public Input<string> Initial { get; set; } = null!;

    /// <summary>The Kubernetes cluster, the namespace and the deployment.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;
}

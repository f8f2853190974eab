using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="SameCluster"/>.</summary>
internal sealed class SameClusterArgs : ResourceArgs
{
    /// <summary>The component in messages.</summary>
    [Input("subject", required: true)]
    public Input<string> Subject { get; set; } = null!;

    /// <summary>The cluster of the redisinfra provider.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The name of a ConfigMap of the Kubernetes provider that must be in this cluster.</summary>
    [Input("mark")]
    public Input<string>? Mark { get; set; }

    /// <summary>The uid of that ConfigMap.</summary>
    [Input("markUid")]
    public Input<string>? MarkUid { get; set; }
}

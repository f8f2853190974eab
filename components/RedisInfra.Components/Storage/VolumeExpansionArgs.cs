using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="VolumeExpansion"/>.</summary>
internal sealed class VolumeExpansionArgs : ResourceArgs
{
    /// <summary>The name of the StatefulSet, or of another workload that uses the claims.</summary>
    [Input("workload", required: true)]
    public Input<string> Workload { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the claims.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The pods of the StatefulSet. Each has one claim of every template.</summary>
    /// <value>Empty for claims that don't belong to a StatefulSet.</value>
    [Input("pods")]
    public InputList<string> Pods { get; set; } = new();

    /// <summary>The claim templates, or the claims if there is no StatefulSet.</summary>
    [Input("claims", required: true)]
    public InputList<VolumeExpansionClaimArgs> Claims { get; set; } = new();
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="Rollout"/>.</summary>
internal sealed class RolloutArgs : ResourceArgs
{
    /// <summary>The name of the deployment that has the StatefulSets, for messages.</summary>
    [Input("deployment", required: true)]
    public Input<string> Deployment { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the pods.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The label selector of the StatefulSets and their pods.</summary>
    [Input("pods", required: true)]
    public Input<string> Pods { get; set; } = null!;

    /// <summary>
    /// The StatefulSets, in the order in which their pods restart: each as "name@digest of its pod template".
    /// </summary>
    [Input("workloads", required: true)]
    public InputList<string> Workloads { get; set; } = new();

    /// <summary>The most StatefulSets that restart a pod at the same time; 1 unless set.</summary>
    [Input("maxUnavailable")]
    public Input<int>? MaxUnavailable { get; set; }

    /// <summary>Whether pods may be deleted with keys that no volume and no replica has; false unless set.</summary>
    [Input("allowsLoss")]
    public Input<bool>? AllowsLoss { get; set; }
}

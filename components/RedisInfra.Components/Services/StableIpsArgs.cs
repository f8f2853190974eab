using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="StableIps"/>.</summary>
internal sealed class StableIpsArgs : ResourceArgs
{
    /// <summary>The name of the Secret that has the IP of each pod.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the pods.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The names of the pods, which belong to StatefulSets.</summary>
    [Input("pods", required: true)]
    public InputList<string> Pods { get; set; } = new();

    /// <summary>The ports of each Service, as JSON.</summary>
    [Input("ports", required: true)]
    public Input<string> Ports { get; set; } = null!;

    /// <summary>The labels of the Services and the Secret.</summary>
    /// <value>None unless set.</value>
    [Input("labels")]
    public InputMap<string> Labels { get; set; } = new();
}

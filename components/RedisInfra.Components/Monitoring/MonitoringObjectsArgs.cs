using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="MonitoringObjects"/>.</summary>
internal sealed class MonitoringObjectsArgs : ResourceArgs, IDeclaresObjects
{
    /// <summary>The name of the component in messages.</summary>
    [Input("component", required: true)]
    public Input<string> Component { get; set; } = null!;

    /// <summary>The Kubernetes cluster.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The objects, as JSON with apiVersion, kind, and metadata with a name and a namespace.</summary>
    [Input("objects", required: true)]
    public InputList<string> Objects { get; set; } = new();

    /// <summary>Whether a Kubernetes cluster that doesn't support all kinds is refused.</summary>
    /// <value>false unless set.</value>
    [Input("required")]
    public Input<bool>? Required { get; set; }

    /// <summary>Set by the provider: the kinds that the Kubernetes cluster serves.</summary>
    [Input("served")]
    public InputList<string>? Served { get; }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>The nodes or zones that pods need, for <see cref="PreflightArgs"/>.</summary>
internal sealed class PreflightPlacesArgs : ResourceArgs
{
    /// <summary>The name of the pods in messages.</summary>
    /// <value>For example "members".</value>
    [Input("pods", required: true)]
    public Input<string> Pods { get; set; } = null!;

    /// <summary>The number of pods.</summary>
    /// <value>1 to 10000.</value>
    [Input("count", required: true)]
    public Input<int> Count { get; set; } = null!;

    /// <summary>The node label whose values are the places.</summary>
    [Input("topologyKey", required: true)]
    public Input<string> TopologyKey { get; set; } = null!;

    /// <summary>
    /// Whether pods may share a place if they are distributed evenly, like with a spread constraint with a skew of 1.
    /// </summary>
    /// <value>false unless set: each pod needs its own place.</value>
    [Input("even")]
    public Input<bool>? Even { get; set; }

    /// <summary>Labels that a node must have.</summary>
    /// <value>Key to text; none unless set.</value>
    [Input("nodeSelector")]
    public InputMap<string>? NodeSelector { get; set; }

    /// <summary>Taints that the pods tolerate.</summary>
    /// <value>None unless set.</value>
    [Input("tolerations")]
    public InputList<PreflightTolerationArgs>? Tolerations { get; set; }
}

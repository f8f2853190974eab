using Pulumi;

namespace RedisInfra.Components;

/// <summary>Permissions for some kinds of objects, in the form of a rule of a Role.</summary>
internal sealed class PreflightRuleArgs : ResourceArgs
{
    /// <summary>The API group.</summary>
    /// <value>The core group unless set.</value>
    [Input("group")]
    public Input<string>? Group { get; set; }

    /// <summary>The plural names of the kinds, with "/subresource" for a subresource.</summary>
    [Input("resources", required: true)]
    public InputList<string> Resources { get; set; } = new();

    /// <summary>The verbs, such as get, list, watch, create and patch.</summary>
    [Input("verbs", required: true)]
    public InputList<string> Verbs { get; set; } = new();

    /// <summary>Whether objects of these kinds have no namespace.</summary>
    /// <value>false unless set.</value>
    [Input("clusterWide")]
    public Input<bool>? ClusterWide { get; set; }
}

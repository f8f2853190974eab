using Pulumi;

namespace RedisInfra.Components;

/// <summary>The Kubernetes cluster and namespace of the pods that a resource of the provider manages.</summary>
internal sealed class KubernetesTargetArgs : ResourceArgs
{
    /// <summary>The namespace of the members' pods.</summary>
    [Input("namespace", required: true)]
    public Input<string> Namespace { get; set; } = null!;

    /// <summary>
    /// The name of the component that the program declares. Objects that the provider creates get it as a label.
    /// </summary>
    /// <value>No label unless set.</value>
    [Input("deployment")]
    public Input<string>? Deployment { get; set; }

    /// <summary>The name of the servers that are removed together: a pool, or else the whole deployment.</summary>
    [Input("group")]
    public Input<string>? Group { get; set; }

    /// <summary>The user's labels for the objects that the provider creates.</summary>
    [Input("labels")]
    public InputMap<string>? Labels { get; set; }

    /// <summary>The context of the kubeconfig.</summary>
    /// <value>The current context unless set.</value>
    [Input("context")]
    public Input<string>? Context { get; set; }

    /// <summary>The path or the content of the kubeconfig.</summary>
    /// <value>KUBECONFIG or ~/.kube/config unless set.</value>
    [Input("kubeconfig")]
    public Input<string>? Kubeconfig { get; set; }

    /// <summary>
    /// The Secret with the members' certificate authority, in the key ca.crt. The provider then connects with TLS.
    /// </summary>
    /// <value>No TLS unless set.</value>
    [Input("caSecret")]
    public Input<string>? CaSecret { get; set; }

    /// <summary>The label selector of the members' PVCs.</summary>
    /// <value>No PVCs unless set.</value>
    [Input("claimSelector")]
    public Input<string>? PvcSelector { get; set; }

    /// <summary>
    /// Whether these PVCs are kept or deleted when their member is removed or the resource is deleted.
    /// </summary>
    /// <value>"retain" (unless set) or "delete".</value>
    [Input("claimPolicy")]
    public Input<string>? PvcPolicy { get; set; }
}

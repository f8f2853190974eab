using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Clients that may connect: pods, or addresses outside of the Kubernetes cluster. Without any value, these are all
/// pods of the component's own namespace.
/// </summary>
public sealed class RedisClientArgs : ResourceArgs
{
    /// <summary>
    /// The namespace of the pods. It is found by the label kubernetes.io/metadata.name, which every namespace has since
    /// Kubernetes 1.21.
    /// </summary>
    /// <value>A name, or "*" for all namespaces; the component's namespace unless set.</value>
    public Input<string>? Namespace { get; set; }

    /// <summary>Labels of the pods' namespaces.</summary>
    /// <value>None unless set.</value>
    public InputMap<string> NamespaceLabels
    {
        get => DeclaredNamespaceLabels ??= new();
        set => DeclaredNamespaceLabels = value;
    }

    /// <summary>Labels of the pods.</summary>
    /// <value>All pods unless set.</value>
    public InputMap<string> PodLabels { get => DeclaredPodLabels ??= new(); set => DeclaredPodLabels = value; }

    /// <summary>
    /// Addresses outside of the Kubernetes cluster, for node ports and load balancers. An entry has either this network
    /// or the values that select pods.
    /// </summary>
    /// <value>A network such as 10.0.0.0/8; none unless set.</value>
    public Input<string>? Cidr { get; set; }

    internal InputMap<string>? DeclaredNamespaceLabels { get; private set; }

    internal InputMap<string>? DeclaredPodLabels { get; private set; }
}

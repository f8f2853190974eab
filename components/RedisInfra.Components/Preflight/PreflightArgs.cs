using Pulumi;

namespace RedisInfra.Components;

/// <summary>The requirements of a component's objects for the Kubernetes cluster.</summary>
internal sealed class PreflightArgs : ResourceArgs
{
    /// <summary>The name of the component in messages.</summary>
    /// <value>For example RedisCluster "cache".</value>
    [Input("subject", required: true)]
    public Input<string> Subject { get; set; } = null!;

    /// <summary>The Kubernetes cluster, and the namespace of the objects.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>
    /// The name of the Service for clients. It is created last, so if it exists, the whole component exists.
    /// </summary>
    /// <value>None unless set.</value>
    [Input("service")]
    public Input<string>? Service { get; set; }

    /// <summary>
    /// The label selector of the component's pods. Pods that can't start are replaced when their workload changes,
    /// because a StatefulSet would wait for them forever. Pods with the last copy of some data stay.
    /// </summary>
    /// <value>None unless set.</value>
    [Input("pods")]
    public Input<string>? Pods { get; set; }

    /// <summary>
    /// The selector of each kind of pod that the component has. No pod of others may match one of them, and no Service
    /// or workload of others may select the component's pods.
    /// </summary>
    /// <value>Each is "key=value,key=value"; none unless set.</value>
    [Input("selectors")]
    public InputList<string> Selectors { get; set; } = new();

    /// <summary>The labels that the user adds to all pods.</summary>
    /// <value>None unless set.</value>
    [Input("podLabels")]
    public InputMap<string> PodLabels { get; set; } = new();

    /// <summary>The namespace of the objects for monitoring. Leftovers are also deleted there.</summary>
    /// <value>That of the component unless set.</value>
    [Input("monitoringNamespace")]
    public Input<string>? MonitoringNamespace { get; set; }

    /// <summary>Whether the same program creates the namespace, so that it doesn't have to exist yet.</summary>
    /// <value>false unless set.</value>
    [Input("namespaceDeclared")]
    public Input<bool>? NamespaceDeclared { get; set; }

    /// <summary>Whether the namespace is created before all objects if it doesn't exist. It is never deleted.</summary>
    /// <value>false unless set.</value>
    [Input("createNamespace")]
    public Input<bool>? CreateNamespace { get; set; }

    /// <summary>The images of the component.</summary>
    /// <value>None unless set.</value>
    [Input("images")]
    public InputList<PreflightImageArgs> Images { get; set; } = new();

    /// <summary>
    /// Values that can't change while the component exists, because its data would be left behind. The keys are the
    /// names of the component's arguments.
    /// </summary>
    /// <value>None unless set.</value>
    [Input("immutable")]
    public InputMap<string> Immutable { get; set; } = new();

    /// <summary>
    /// The number of pods of each StatefulSet, by its name. A new state only takes over a deployment with this shape.
    /// </summary>
    /// <value>None unless set.</value>
    [Input("sizes")]
    public InputMap<string> Sizes { get; set; } = new();

    /// <summary>The DNS domain in the declared names of pods.</summary>
    /// <value>For example cluster.local; none unless set.</value>
    [Input("clusterDomain")]
    public Input<string>? ClusterDomain { get; set; }

    /// <summary>The storage classes of the component's claims.</summary>
    /// <value>None unless set.</value>
    [Input("claims")]
    public InputList<PreflightClaimArgs> Claims { get; set; } = new();

    /// <summary>The nodes or zones that the pods need.</summary>
    /// <value>None unless set.</value>
    [Input("places")]
    public InputList<PreflightPlacesArgs> Places { get; set; } = new();

    /// <summary>The declared node ports of Services.</summary>
    /// <value>None unless set.</value>
    [Input("nodePorts")]
    public InputList<PreflightNodePortArgs> NodePorts { get; set; } = new();

    /// <summary>Existing Secrets with certificates for servers.</summary>
    /// <value>None unless set.</value>
    [Input("certificates")]
    public InputList<PreflightCertificateArgs> Certificates { get; set; } = new();

    /// <summary>The permissions that the deployment needs. Each is checked.</summary>
    /// <value>None unless set.</value>
    [Input("rules")]
    public InputList<PreflightRuleArgs> Rules { get; set; } = new();

    /// <summary>Set by the provider: the pods that aren't ready.</summary>
    [Input("unready")]
    public InputList<string>? Unready { get; }

    /// <summary>Set by the provider: counts up while pods aren't ready.</summary>
    [Input("forcedUpdate")]
    public Input<int>? ForcedUpdate { get; }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>The settings of a Service for clients.</summary>
public sealed class RedisServiceArgs : ResourceArgs
{
    private InputMap<string>? _annotations;

    /// <summary>The type of the Service.</summary>
    /// <value><see cref="RedisServiceType.ClusterIP"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisServiceType Type { get; set; } = RedisServiceType.ClusterIP;

    /// <summary>Annotations, for example for a load balancer.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> Annotations
    {
        get => _annotations ??= new InputMap<string>();
        set => _annotations = value;
    }

    /// <summary>
    /// The annotations; null if none are declared, so that server-side apply doesn't take ownership of the field.
    /// </summary>
    internal InputMap<string>? DeclaredAnnotations => _annotations;

    /// <summary>
    /// Whether the Service is declared before its pods. Then Pulumi doesn't wait for them, and the Service also leads
    /// to pods that aren't ready.
    /// </summary>
    internal bool IsEarly { get; init; }

    /// <summary>
    /// Makes the load balancer reachable only from the cloud's network, with the annotations of the controller that
    /// creates it. These annotations override <see cref="Annotations"/>. Requires
    /// <see cref="RedisServiceType.LoadBalancer"/>.
    /// </summary>
    /// <value><see cref="RedisInternalLoadBalancer.None"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisInternalLoadBalancer InternalLoadBalancer { get; set; }

    /// <summary>
    /// The implementation of the load balancer (spec.loadBalancerClass), such as eks.amazonaws.com/nlb. Requires
    /// <see cref="RedisServiceType.LoadBalancer"/>. Kubernetes can't change the class of an existing load balancer.
    /// </summary>
    /// <value>The default of the Kubernetes cluster unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public Input<string>? LoadBalancerClass { get; set; }

    /// <summary>
    /// The node port. Requires <see cref="RedisServiceType.NodePort"/> or <see cref="RedisServiceType.LoadBalancer"/>.
    /// </summary>
    /// <value>30000 to 32767; chosen by Kubernetes unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int? NodePort { get; set; }

    /// <summary>
    /// Whether the Service has IPv4 and IPv6 addresses. The DNS names of its pods have the same families.
    /// </summary>
    /// <value>Chosen by Kubernetes unless set, usually one address.</value>
    [OnChange(ChangeKind.Live)]
    public RedisIpFamilyPolicy? IpFamilyPolicy { get; set; }

    /// <summary>
    /// The time for which new connections from one client address go to the same pod (sessionAffinity ClientIP).
    /// </summary>
    /// <value>1 s to 24 h; none unless set: any pod gets the connection. Kubernetes itself uses 3 h.</value>
    [OnChange(ChangeKind.Live)]
    public TimeSpan? ClientAffinity { get; set; }
}

/// <summary>The type of a Service for clients.</summary>
public enum RedisServiceType
{
    /// <summary>Reachable inside the Kubernetes cluster.</summary>
    ClusterIP,

    /// <summary>Reachable on a port of every node.</summary>
    NodePort,

    /// <summary>
    /// Reachable through the cloud's load balancer. A Redis Cluster redirects clients to its pods, so clients must also
    /// be able to reach the pods.
    /// </summary>
    LoadBalancer,
}

/// <summary>Whether a Service has IPv4 and IPv6 addresses.</summary>
public enum RedisIpFamilyPolicy
{
    /// <summary>One address, of the Kubernetes cluster's first family.</summary>
    SingleStack,

    /// <summary>Both families, if the Kubernetes cluster has both.</summary>
    PreferDualStack,

    /// <summary>Both families, or the Service can't be created.</summary>
    RequireDualStack,
}

/// <summary>
/// The controller that creates an internal load balancer. Each controller has its own annotations and ignores the
/// annotations of other controllers, so a wrong choice would publish Redis to the Internet.
/// </summary>
public enum RedisInternalLoadBalancer
{
    /// <summary>No annotations: the cloud decides, and most clouds assign a public address.</summary>
    None,

    /// <summary>
    /// A Network Load Balancer of AWS, created by the AWS Load Balancer Controller, which must be installed.
    /// </summary>
    AwsController,

    /// <summary>A Network Load Balancer of AWS, created by the cloud provider of Kubernetes.</summary>
    AwsCloudProvider,

    /// <summary>Azure (AKS).</summary>
    Azure,

    /// <summary>Google Cloud (GKE).</summary>
    Gcp,

    /// <summary>Alibaba Cloud (ACK).</summary>
    Alibaba,
}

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
    /// The node port. Requires <see cref="RedisServiceType.NodePort"/> or <see cref="RedisServiceType.LoadBalancer"/>.
    /// </summary>
    /// <value>30000 to 32767; chosen by Kubernetes unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<int>? NodePort { get; set; }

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
    public Input<TimeSpan>? ClientAffinity { get; set; }
}

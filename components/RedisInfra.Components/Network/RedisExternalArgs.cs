using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>
/// Access for clients outside of the Kubernetes cluster. A Redis Cluster redirects clients to other members, so each
/// member gets a Service of its own and announces that Service's address to all clients. A Sentinel set gets one
/// Service, which leads to the master. Members still use the pod network among themselves.
/// </summary>
public sealed class RedisExternalArgs : ResourceArgs
{
    /// <summary>The type of the Services. ClusterIP is refused.</summary>
    /// <value><see cref="RedisServiceType.LoadBalancer"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisServiceType Type { get; set; } = RedisServiceType.LoadBalancer;

    /// <summary>Annotations of the Services, for example for a load balancer.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> Annotations { get; set; } = new();

    /// <summary>
    /// Makes the load balancers reachable only from the cloud's network, with the annotations of the controller that
    /// creates them. These annotations override <see cref="Annotations"/>.
    /// </summary>
    /// <value><see cref="RedisInternalLoadBalancer.None"/> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisInternalLoadBalancer InternalLoadBalancer { get; set; }

    /// <summary>
    /// The implementation of the load balancers (spec.loadBalancerClass), such as eks.amazonaws.com/nlb. Kubernetes
    /// can't change the class of an existing load balancer.
    /// </summary>
    /// <value>The default of the Kubernetes cluster unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public Input<string>? LoadBalancerClass { get; set; }

    /// <summary>
    /// The name or IPv4 address of the nodes for clients, for example a DNS name that resolves to all nodes. Required
    /// with <see cref="RedisServiceType.NodePort"/>.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Nothing | ChangeKind.Live)]
    public Input<string>? Host { get; set; }

    /// <summary>
    /// The first node port. Each Service uses two consecutive node ports, the first without TLS and the second with
    /// TLS. Each shard reserves 12 node ports, so that it can get more replicas later. Required with
    /// <see cref="RedisServiceType.NodePort"/>.
    /// </summary>
    /// <value>30000 to 32767; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int? FirstNodePort { get; set; }

    /// <summary>
    /// The ports of a Service. With the type NodePort, each port gets a node port with the same number.
    /// </summary>
    internal IEnumerable<ServicePortArgs> WithNodePorts(IEnumerable<ServicePortArgs> ports)
    {
        foreach (var port in ports)
        {
            if (Type == RedisServiceType.NodePort)
                port.NodePort = port.Port;
            yield return port;
        }
    }

    /// <summary>The arguments of a Service.</summary>
    /// <param name="families">The IP family policy; null for the default of Kubernetes.</param>
    internal RedisServiceArgs ServiceWith(RedisIpFamilyPolicy? families) => new()
    {
        Type = Type,
        Annotations = Annotations,
        InternalLoadBalancer = InternalLoadBalancer,
        LoadBalancerClass = LoadBalancerClass,
        IpFamilyPolicy = families,
        IsEarly = true,
    };
}

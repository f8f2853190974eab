namespace RedisInfra.Components;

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

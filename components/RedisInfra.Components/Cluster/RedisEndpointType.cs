namespace RedisInfra.Components;

/// <summary>The kind of address in redirects to clients (<c>cluster-preferred-endpoint-type</c>).</summary>
public enum RedisEndpointType
{
    /// <summary>The IP of a Service for each member. It stays the same when the pod is replaced.</summary>
    Ip,

    /// <summary>Stable DNS names, for clients that check names in certificates.</summary>
    Hostname,
}

namespace RedisInfra.Components;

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

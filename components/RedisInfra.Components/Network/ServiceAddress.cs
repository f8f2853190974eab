using Pulumi;

namespace RedisInfra.Components;

/// <summary>The address that a load balancer has given to a Service.</summary>
[OutputType]
internal sealed class ServiceAddress
{
    [OutputConstructor]
    private ServiceAddress(string service, string host)
    {
        Service = service;
        Host = host;
    }

    /// <summary>The name of the Service.</summary>
    public string Service { get; }

    /// <summary>An IP address, or the DNS name of the load balancer.</summary>
    public string Host { get; }
}

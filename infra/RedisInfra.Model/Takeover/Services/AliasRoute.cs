using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>A Service of a deployment that an alias can copy.</summary>
/// <param name="Service">Its name.</param>
/// <param name="Selector">Its selector.</param>
/// <param name="Ports">Its ports. The names of those with TLS end with "-tls".</param>
/// <param name="PodPort">The name that the port without TLS has in the pods.</param>
public sealed record AliasRoute(
    string Service, IReadOnlyDictionary<string, string> Selector, IReadOnlyList<ServicePort> Ports, string PodPort);

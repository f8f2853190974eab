namespace RedisInfra.Model.Network;

/// <summary>The Services that must get an address from a load balancer.</summary>
/// <param name="Services">The uid of each Service by its name. A Service that is created again has another uid.</param>
public sealed record LoadBalancerAddressesSpec(IReadOnlyDictionary<string, string> Services);

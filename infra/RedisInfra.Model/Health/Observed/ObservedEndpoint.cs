namespace RedisInfra.Model.Health.Observed;

/// <summary>An address to which a Service leads.</summary>
/// <param name="Pod">The name of the pod with this address; null if the address was entered by hand.</param>
public sealed record ObservedEndpoint(string Service, string Address, string? Pod);

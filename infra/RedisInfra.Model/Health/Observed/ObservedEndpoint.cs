namespace RedisInfra.Model.Health.Observed;

/// <summary>An address to which a Service leads.</summary>
/// <param name="Pod">The name of the pod with this address; null if it isn't a pod of the same namespace.</param>
public sealed record ObservedEndpoint(string Service, string Address, string? Pod);

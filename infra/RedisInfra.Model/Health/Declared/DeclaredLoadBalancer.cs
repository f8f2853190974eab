namespace RedisInfra.Model.Health.Declared;

/// <summary>What the provider needs to know whether an update could open a private load balancer.</summary>
/// <param name="Digest">A string that changes when Pulumi has to update the Service.</param>
/// <param name="Annotations">The names of the Service's annotations.</param>
public sealed record DeclaredLoadBalancer(string Digest, IReadOnlyList<string> Annotations);

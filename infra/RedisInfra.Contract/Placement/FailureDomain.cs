namespace RedisInfra.Contract.Placement;

/// <summary>A node or a zone: pods that can fail together.</summary>
public sealed record FailureDomain(FailureDomainKind Kind, string Name)
{
    /// <summary>Whether a pod in this place fails with the domain.</summary>
    public bool Contains(Place place) => place.DomainOf(Kind) == this;

    /// <summary>"node node-a" or "zone eu-west-1b".</summary>
    public override string ToString() => Kind == FailureDomainKind.Node ? $"node {Name}" : $"zone {Name}";
}

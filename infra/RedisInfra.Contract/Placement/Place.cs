namespace RedisInfra.Contract.Placement;

/// <summary>Where a pod runs. Agents send this record to each other.</summary>
/// <param name="Node">The name of the Kubernetes node.</param>
/// <param name="Zone">The node's label topology.kubernetes.io/zone; null if the node has none.</param>
public sealed record Place(string Node, string? Zone)
{
    /// <summary>The label whose value is the name of a node.</summary>
    public const string NodeLabel = "kubernetes.io/hostname";

    /// <summary>The label whose value is the name of a node's zone.</summary>
    public const string ZoneLabel = "topology.kubernetes.io/zone";

    /// <summary>The node or the zone of this place. A node without a zone counts as a zone of its own.</summary>
    public FailureDomain DomainOf(FailureDomainKind kind) => kind == FailureDomainKind.Zone && Zone is not null
        ? new(FailureDomainKind.Zone, Zone)
        : new(FailureDomainKind.Node, Node);
}

/// <summary>A node or a zone: pods that can fail together.</summary>
public sealed record FailureDomain(FailureDomainKind Kind, string Name)
{
    /// <summary>Whether a pod in this place fails with the domain.</summary>
    public bool Contains(Place place) => place.DomainOf(Kind) == this;

    /// <summary>"node node-a" or "zone eu-west-1b".</summary>
    public override string ToString() => Kind == FailureDomainKind.Node ? $"node {Name}" : $"zone {Name}";
}

/// <summary>What can fail at once, from the smallest to the largest.</summary>
public enum FailureDomainKind
{
    /// <summary>One Kubernetes node.</summary>
    Node,

    /// <summary>All nodes with the same <see cref="Place.ZoneLabel"/>.</summary>
    Zone,
}

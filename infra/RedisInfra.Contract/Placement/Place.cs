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

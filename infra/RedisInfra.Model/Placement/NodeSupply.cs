using RedisInfra.Contract.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement;

/// <summary>How many nodes and zones of the Kubernetes cluster accept the pods of a deployment.</summary>
/// <param name="Zones">A node without a zone counts as a zone of its own.</param>
/// <param name="HasSeveralZones">Whether the Kubernetes cluster has several zones, whichever pods they accept.</param>
public sealed record NodeSupply(int Nodes, int Zones, bool HasSeveralZones)
{
    /// <param name="accepting">The nodes that accept the pods.</param>
    /// <param name="all">All nodes of the Kubernetes cluster.</param>
    public static NodeSupply From(IReadOnlyCollection<Place> accepting, IEnumerable<Place> all) => new(
        accepting.Count, accepting.DistinctBy(place => place.DomainOf(FailureDomainKind.Zone)).Count(),
        all.Select(place => place.Zone).OfType<string>().Distinct().Count() > 1);

    public int Count(FailureDomainKind kind) => kind == FailureDomainKind.Node ? Nodes : Zones;

    /// <summary>The smallest kind of failure that no placement of the group survives; null if there is none.</summary>
    public FailureDomainKind? TooFewFor(DeclaredGroup group)
    {
        // An autoscaler may only add nodes when pods wait for them.
        if (Nodes == 0)
            return null;
        if (!group.CanBeSafeIn(Nodes))
            return FailureDomainKind.Node;
        return HasSeveralZones && !group.CanBeSafeIn(Zones) ? FailureDomainKind.Zone : null;
    }

    /// <summary>"3 nodes in 2 zones", or "3 nodes" if zones don't count.</summary>
    public override string ToString()
    {
        var nodes = Amounts.Count(Nodes, "node");
        return HasSeveralZones ? $"{nodes} in {Amounts.Count(Zones, "zone")}" : nodes;
    }
}

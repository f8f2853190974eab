using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>
/// Decides whether the scheduler must spread a group of pods evenly. Unless a volume brings a pod back to its node
/// after a drain, only a required rule keeps a node upgrade from leaving most of the group on one node. Pure.
/// </summary>
/// <param name="Pods">The number of pods in the group.</param>
/// <param name="Usable">The nodes that accept the pods, at least when the nodes are ready and uncordoned.</param>
/// <param name="Counted">
/// The places of all nodes that match the node selector. The scheduler also counts a node that accepts no pods.
/// </param>
public sealed record EvenSpread(int Pods, ImmutableArray<UsableNode> Usable, ImmutableArray<Place> Counted)
{
    /// <summary>With fewer nodes or zones, one of them has most of the pods anyway.</summary>
    private const int MinDomains = 3;

    /// <summary>The node labels over which an even spread can be required, so that all pods start.</summary>
    /// <param name="required">
    /// The labels that are required so far. They stay required while a node is cordoned or not ready, because that is
    /// when the rule is needed. A label only becomes required if all pods could start now.
    /// </param>
    public ImmutableArray<string> RequirableKeys(IReadOnlyCollection<string> required)
    {
        var keys = new List<string>();
        if (AllowsEvenSpread(PlacesFor(Place.NodeLabel), FailureDomainKind.Node))
            keys.Add(Place.NodeLabel);
        if (AllowsSpreadOverZones(PlacesFor(Place.ZoneLabel)))
            keys.Add(Place.ZoneLabel);
        return [.. keys];

        List<Place> PlacesFor(string key) =>
            [.. Usable.Where(node => node.IsAvailable || required.Contains(key)).Select(node => node.Place)];
    }

    /// <summary>
    /// Whether each of these pods could start again where it is now. A volume may keep a pod there, so the rule must go
    /// if the pod would break it, for example because an empty node has joined.
    /// </summary>
    public bool Allows(IReadOnlyCollection<Place> group, string key)
    {
        var kind = key == Place.ZoneLabel ? FailureDomainKind.Zone : FailureDomainKind.Node;
        var pods = group.CountBy(place => place.DomainOf(kind)).ToDictionary();
        var counts = Counted.Select(place => pods.GetValueOrDefault(place.DomainOf(kind))).DefaultIfEmpty().ToList();
        return counts.Max() - counts.Min() <= 1;
    }

    /// <summary>A domain without a usable node stays empty, and then no other domain may have two pods.</summary>
    private bool AllowsEvenSpread(List<Place> places, FailureDomainKind kind)
    {
        var domains = places.Select(place => place.DomainOf(kind)).ToHashSet();
        var hasEmptyDomain = Counted.Any(place => !domains.Contains(place.DomainOf(kind)));
        return domains.Count >= MinDomains && (domains.Count >= Pods || !hasEmptyDomain);
    }

    private bool AllowsSpreadOverZones(List<Place> places)
    {
        // The scheduler would never use a node without the label.
        if (Usable.Any(node => node.Place.Zone is null) || !AllowsEvenSpread(places, FailureDomainKind.Zone))
            return false;

        // The rule for nodes may only allow one pod on each node, so each zone needs nodes for its share. With one
        // node in each zone, both rules are the same.
        var zones = places.GroupBy(place => place.Zone).ToList();
        var share = (Pods + zones.Count - 1) / zones.Count;
        return zones.Count == places.Count || zones.All(nodes => nodes.Count() >= share);
    }
}

/// <summary>A node whose labels and lasting taints allow the pods of a workload.</summary>
/// <param name="IsReady">Whether the node is ready, and has no temporary taint such as disk pressure.</param>
/// <param name="IsCordoned">Whether the node is cordoned, for example during a drain.</param>
public sealed record UsableNode(Place Place, bool IsReady, bool IsCordoned)
{
    /// <summary>Whether the scheduler may put a pod on the node now.</summary>
    public bool IsAvailable => IsReady && !IsCordoned;
}

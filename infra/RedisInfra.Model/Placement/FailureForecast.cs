using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>What the failure of each node and zone with pods of a deployment would do to it. Pure.</summary>
public sealed class FailureForecast
{
    /// <summary>The nodes with pods, by their zones; empty if zones don't count.</summary>
    private readonly ILookup<string, string> _nodesByZone;

    private readonly Dictionary<string, string?> _zoneByNode;
    private readonly IReadOnlyCollection<PodGroup> _groups;

    /// <param name="groups">All groups of the deployment.</param>
    /// <param name="hasSeveralZones">
    /// Whether the Kubernetes cluster is known to have several zones. Nothing survives the loss of the only zone, so
    /// zones only count if this is true, or if the pods are in several zones.
    /// </param>
    public FailureForecast(IReadOnlyCollection<PodGroup> groups, bool hasSeveralZones)
    {
        var places = groups.SelectMany(group => group.Pods).Select(pod => pod.Place).Distinct().ToList();
        var inZones = places.Where(place => place.Zone is not null).ToList();
        CountsZones = hasSeveralZones || inZones.DistinctBy(place => place.Zone).Count() > 1;
        _groups = groups;
        _nodesByZone = inZones.Where(_ => CountsZones).ToLookup(place => place.Zone!, place => place.Node);
        _zoneByNode = places.ToDictionary(place => place.Node, place => place.Zone);
    }

    public bool CountsZones { get; }

    /// <summary>A prediction for each node, and then for each zone with several nodes.</summary>
    public ImmutableArray<Prediction> PredictAll()
    {
        var outages = _groups.SelectMany(OutagesOf).ToLookup(outage => outage.Domain);
        var domains = _groups.SelectMany(DomainsOf).Distinct()
            .OrderBy(domain => domain.Kind).ThenBy(domain => domain.Name, StringComparer.Ordinal);
        return [.. domains.Select(domain => Predict(domain, outages[domain]))];
    }

    /// <summary>The outages of one of the groups. A zone with a single node is only listed as that node.</summary>
    public IEnumerable<Outage> OutagesOf(PodGroup group) => DomainsOf(group).Select(group.WhatIfFails).OfType<Outage>();

    /// <summary>The prediction with the worst of the outages that the failure of a node or zone causes.</summary>
    public Prediction Predict(FailureDomain domain, IEnumerable<Outage> outages)
    {
        var worst = outages.MaxBy(outage => outage.Outcome);
        var node = domain.Kind == FailureDomainKind.Node ? domain.Name : null;
        return new Prediction(node, WholeZone(domain), worst?.Outcome ?? FailureOutcome.GoesOn, worst?.Reason);
    }

    /// <summary>The zone whose pods all fail with the domain; null if there is none, or if zones don't count.</summary>
    public string? WholeZone(FailureDomain domain)
    {
        if (domain.Kind == FailureDomainKind.Zone)
            return domain.Name;
        return _zoneByNode[domain.Name] is { } zone && _nodesByZone[zone].Count() == 1 ? zone : null;
    }

    private IEnumerable<FailureDomain> DomainsOf(PodGroup group)
    {
        var zones = group.Domains(FailureDomainKind.Zone)
            .Where(domain => domain.Kind == FailureDomainKind.Zone && _nodesByZone[domain.Name].Count() > 1);
        return group.Domains(FailureDomainKind.Node).Concat(zones);
    }
}

using System.Collections.Immutable;
using RedisInfra.Contract.Placement;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Findings;

/// <summary>Judges what the loss of each node and zone would do to the pods, where they are now.</summary>
public sealed class PlacementFindings
{
    /// <summary>The remedy of a note about a failure that the deployment doesn't have to survive.</summary>
    internal const string Accepted = "The declared placement.faultTolerance accepts this risk.";

    private const int MaxExamples = 3;

    private readonly Redundancy _redundancy;
    private readonly Observation _observation;
    private readonly Dictionary<DeclaredGroup, PodGroup> _groups;
    private readonly FailureForecast _forecast;

    private PlacementFindings(
        Redundancy redundancy, Observation observation, Dictionary<DeclaredGroup, PodGroup> groups)
    {
        _redundancy = redundancy;
        _observation = observation;
        _groups = groups;
        _forecast = new FailureForecast(groups.Values, observation.Supply?.HasSeveralZones is true);
    }

    /// <summary>
    /// Whether the findings depend on <see cref="Observation.Supply"/>. A list of all nodes can be large, and a
    /// placement that is safe doesn't need it.
    /// </summary>
    public static bool NeedsSupply(Declaration declaration, Observation observation)
    {
        if (For(new HealthContext(declaration, observation)) is not { } placement)
            return false;
        var withZones = new FailureForecast(placement._groups.Values, hasSeveralZones: true);
        return placement._groups.Any(
            group => placement._redundancy.IsRedundant(group.Key) && withZones.OutagesOf(group.Value).Any());
    }

    /// <summary>Null if the declaration has no groups, or if the places or roles of the pods aren't known.</summary>
    internal static PlacementFindings? For(HealthContext context)
    {
        var (declaration, observation) = context;
        if (declaration.Redundancy is not { } redundancy)
            return null;
        var groups = new ObservedGroups(declaration, observation, context.Roster).Read(redundancy.Groups);
        return groups is null ? null : new PlacementFindings(redundancy, observation, groups);
    }

    internal ImmutableArray<Prediction> Predict() => _forecast.PredictAll();

    /// <summary>Outages with the same remedy share one finding, however many shards and nodes have them.</summary>
    internal IEnumerable<Finding> Check()
    {
        var outages = _groups.SelectMany(group => Judge(group.Key, group.Value));
        foreach (var same in outages.GroupBy(one => (one.Finding.Level, one.Finding.Message), one => one.Outage))
        {
            var message = same.Key.Message;
            var text = message.Is(HealthErrors.NoSafePlacement) ? $"{Describe(same)} {message.Text}" : Describe(same);
            yield return new Finding(same.Key.Level, message with { Text = text });
        }

        var wantsZones = _redundancy.MustSurvive(FailureDomainKind.Zone) && _groups.Keys.Any(_redundancy.IsRedundant);
        if (wantsZones && !_forecast.CountsZones && _observation.Knows(Kinds.Node))
            yield return new Finding(HealthLevel.Ok, HealthErrors.OnlyNodesCount.At(_redundancy.Deployment));
    }

    /// <summary>Each outage of a group with its finding, whose text doesn't name the outage yet.</summary>
    private IEnumerable<(Outage Outage, Finding Finding)> Judge(DeclaredGroup declared, PodGroup group)
    {
        var outages = _forecast.OutagesOf(group).ToList();
        if (!_redundancy.IsRedundant(declared))
        {
            var isSingleProxy = declared is { Kind: GroupKind.Proxies, Copies: 1 };
            var advice = isSingleProxy ? "raise proxy.replicas" : "declare replicas of the servers";
            var note = SinglePoint(HealthLevel.Ok, $"If you don't want that risk, {advice}.");
            // A single server already has a note about its missing replica.
            var isSingleServer = declared.Kind != GroupKind.Proxies && group.Pods.Count() == 1;
            return isSingleServer ? [] : outages.Select(outage => (outage, note));
        }

        if (outages.Count == 0)
            return [];

        var supply = _observation.Supply;
        var tooFew = supply?.TooFewFor(declared);
        var unavoidable = supply is null ? null : new SupplyFindings(_redundancy, supply).Check(declared);
        var switched = group is PodGroup.RedisCluster cluster ? MasterSpread.Plan(cluster.Shards) : null;
        return outages.Select(outage => (outage, FindingFor(outage)));

        Finding FindingFor(Outage outage)
        {
            if (unavoidable is not null && outage.Domain.Kind >= tooFew)
                return unavoidable;
            return _redundancy.MustSurvive(outage.Domain.Kind)
                ? SinglePoint(HealthLevel.AtRisk, RemedyFor(outage, group, switched))
                : SinglePoint(HealthLevel.Ok, Accepted);
        }
    }

    private string RemedyFor(Outage outage, PodGroup group, MasterSpread? switched)
    {
        if (group is PodGroup.RedisCluster cluster && outage.Outcome == FailureOutcome.Stops)
        {
            if ((cluster with { MinReplicasToWrite = 0 }).WhatIfFails(outage.Domain) is null)
                return "Decrease min-replicas-to-write in config, or add replicas, and run `redisinfra up`.";
            if ((cluster with { NeverPromoted = [], MinReplicasToWrite = 0 }).WhatIfFails(outage.Domain) is null)
                return "Remove cluster-replica-no-failover from config, and run `redisinfra up`.";
            if (new PodGroup.RedisCluster(switched!.Shards).WhatIfFails(outage.Domain) is null)
                return SwitchoverRemedy(cluster, switched);
        }

        return outage.Pods.All(pod => IsPinned(pod, outage.Domain))
            ? $"The volumes keep the pods where they are. {DestructiveAdvice.ReplacePinnedVolume()}."
            : HealthErrors.SinglePointOfFailure.Remedy;
    }

    private string SwitchoverRemedy(PodGroup.RedisCluster cluster, MasterSpread switched)
    {
        var replicas = Amounts.List(switched.Switchovers.Select(switchover => switchover.Replica.Name));
        if (!_redundancy.SpreadsMasters)
        {
            return $"Switch over to {replicas} with `redisinfra switchover`, or remove placement.spreadMasters: false "
                + "and run `redisinfra up`.";
        }

        // The agents always know their nodes, but may not know the zone of a node that has joined since the last up.
        var remedy = $"`redisinfra up` switches over to {replicas}, which loses nothing.";
        var hasCrowdedNode = new MasterSpread([.. cluster.Shards], []).Crowded(FailureDomainKind.Node).Any();
        return hasCrowdedNode ? $"{remedy} Without it, the agents relieve the node after some minutes." : remedy;
    }

    private bool IsPinned(PlacedPod pod, FailureDomain domain) =>
        _observation.Pods.First(observed => observed.Name == pod.Name).VolumeBoundTo switch
        {
            FailureDomainKind.Node => true,
            FailureDomainKind.Zone => _forecast.WholeZone(domain) is not null,
            _ => false,
        };

    private Finding SinglePoint(HealthLevel level, string remedy) =>
        new(level, HealthErrors.SinglePointOfFailure.At(_redundancy.Deployment, remedy: remedy));

    private string Describe(IEnumerable<Outage> outages)
    {
        var predictions = outages.GroupBy(outage => outage.Domain).Select(same => _forecast.Predict(same.Key, same))
            .OrderByDescending(prediction => prediction.Outcome).ToList();
        var examples = string.Join(' ', predictions.Take(MaxExamples));
        var others = predictions.Skip(MaxExamples).Select(prediction => prediction.Subject).ToList();
        return others.Count == 0 ? examples : $"{examples} It doesn't survive without {Amounts.List(others)} either.";
    }
}

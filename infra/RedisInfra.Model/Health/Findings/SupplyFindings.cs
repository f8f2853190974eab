using RedisInfra.Contract.Placement;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Findings;

/// <summary>The Kubernetes cluster has enough nodes and zones for a safe placement of what is declared.</summary>
public sealed class SupplyFindings(Redundancy redundancy, NodeSupply supply)
{
    /// <summary>The most additional nodes or zones that a remedy suggests.</summary>
    private const int MaxAddedDomains = 16;

    private const int MinShards = 3;

    /// <summary>The findings about a deployment whose pods don't exist yet, or not in this shape.</summary>
    public IEnumerable<Finding> Check() =>
        redundancy.Groups.Where(redundancy.IsRedundant).Select(Check).OfType<Finding>().DistinctBy(one => one.Message);

    /// <summary>Null if a placement of the group can be safe.</summary>
    internal Finding? Check(DeclaredGroup group)
    {
        if (supply.TooFewFor(group) is not { } kind)
            return null;

        var text = $"No placement of {group} on the {supply} that can run them survives the loss of every "
            + $"{NounOf(kind)}.";
        if (!redundancy.MustSurvive(kind))
        {
            var note = HealthErrors.NoSafePlacement.At(redundancy.Deployment, text, remedy: PlacementFindings.Accepted);
            return new Finding(HealthLevel.Ok, note);
        }

        var tolerance = kind == FailureDomainKind.Node ? "none" : "node";
        var remedy = $"{WhatIsSafe(group)} To accept the risk, declare placement.faultTolerance: {tolerance}.";
        return new Finding(
            HealthLevel.AtRisk, HealthErrors.NoSafePlacement.At(redundancy.Deployment, text, remedy: remedy));
    }

    /// <summary>Names what is safe from the largest failure that counts, so that one change is enough.</summary>
    private string WhatIsSafe(DeclaredGroup group)
    {
        var needsZones = supply.HasSeveralZones && redundancy.MustSurvive(FailureDomainKind.Zone);
        var kind = needsZones ? FailureDomainKind.Zone : FailureDomainKind.Node;
        var domains = supply.Count(kind);
        List<string> changes = [.. MoreDomains(group, kind), .. OtherShapes(group, domains)];
        if (changes.Count > 0)
            return $"It can be safe with {string.Join(", or with ", changes)}.";
        return group.Kind == GroupKind.SentinelSet
            ? "It needs more replicas, or a lower minReplicasToWrite or quorum, and at least 3 nodes or zones."
            : "It needs at least 3 servers, and as many nodes or zones.";
    }

    private IEnumerable<string> MoreDomains(DeclaredGroup group, FailureDomainKind kind) => Enumerable
        .Range(supply.Count(kind) + 1, MaxAddedDomains).Where(group.CanBeSafeIn).Take(1)
        .Select(count => Amounts.Count(count, NounOf(kind)));

    private static IEnumerable<string> OtherShapes(DeclaredGroup group, int domains)
    {
        if (group.Kind == GroupKind.RedisCluster)
        {
            int[] nearby = [group.Shards - 1, group.Shards + 1, group.Shards + 2];
            var safe = nearby.Where(shards => shards >= MinShards && IsSafe(group with { Shards = shards })).ToList();
            if (safe.Count > 0)
                yield return $"{Alternatives(safe)} shards";
        }

        if (group.Kind == GroupKind.Ensemble && IsSafe(group with { Copies = group.Copies + 1 }))
            yield return $"{group.Copies + 1} servers";
        if (group.MinReplicasToWrite > 0 && IsSafe(group with { MinReplicasToWrite = 0 }))
            yield return "minReplicasToWrite: 0";
        var majority = (group.Sentinels / 2) + 1;
        if (group.Quorum > majority && IsSafe(group with { Quorum = majority }))
            yield return $"quorum: {majority}";

        bool IsSafe(DeclaredGroup shape) => shape.CanBeSafeIn(domains);
    }

    /// <summary>"3, 5 or 6".</summary>
    private static string Alternatives(List<int> numbers) =>
        numbers.Count == 1 ? $"{numbers[0]}" : $"{string.Join(", ", numbers.SkipLast(1))} or {numbers[^1]}";

    private static string NounOf(FailureDomainKind kind) => kind == FailureDomainKind.Node ? "node" : "zone";
}

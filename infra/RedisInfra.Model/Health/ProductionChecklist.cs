using RedisInfra.Contract.Placement;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Health;

/// <summary>
/// What a deployment still lacks for production: docs/how-to/production-checklist.md. A gap isn't a finding, because a
/// development stack or a cache is healthy without these settings. Pure.
/// </summary>
public static class ProductionChecklist
{
    /// <summary>The gaps, without the items that the deployment's topology can't have.</summary>
    /// <param name="isProtected">Whether the component has Pulumi's option <c>protect</c>.</param>
    /// <param name="predictions">What each failure would do; if empty, only the declared spread is judged.</param>
    public static IEnumerable<ProductionGap> FindGaps(
        Declaration declaration, Observation observation, bool isProtected, IEnumerable<Prediction> predictions)
    {
        var hasNoKeys = declaration.Redundancy?.Groups is [{ Kind: GroupKind.Ensemble or GroupKind.Proxies }];
        if (!hasNoKeys && !declaration.OfKind(Kinds.CronJob).Any())
            yield return new("backups", "Keys that are deleted or lost can't be restored.");
        if (!declaration.RequiresTls)
            yield return new("tls", "Clients can send passwords and data unencrypted.");
        if (FindMonitoringRisk(declaration, observation) is { } silence)
            yield return new("monitoring", silence);
        if (!isProtected)
            yield return new("protect", "The deployment can be destroyed by mistake.");
        if (declaration.Redundancy is { } redundancy && FindSpreadRisk(redundancy, predictions) is { } risk)
            yield return new("spread", risk);
    }

    private static string? FindMonitoringRisk(Declaration declaration, Observation observation)
    {
        // A stopped deployment has no alerts on purpose.
        var neededKind = declaration.IsStopped ? Kinds.ServiceMonitor : Kinds.PrometheusRule;
        if (declaration.OfKind(neededKind).ToList() is not [_, ..] declared)
            return "No alert tells you about a failure.";
        if (observation.Gaps.Any(gap => gap.Kind == neededKind && gap.IsNotServed))
            return "No alert can fire without the Prometheus operator.";
        if (declared.Any(IsMissing))
            return $"No alert can fire, because the {neededKind} is missing.";
        return declaration.HasClosedMetrics ? "No alert can fire, because metricsClients admits nobody." : null;

        bool IsMissing(DeclaredObject wanted) =>
            observation.Knows(wanted.Kind, wanted.Name) && observation.Find(wanted.Kind, wanted.Name) is null;
    }

    private static string? FindSpreadRisk(Redundancy redundancy, IEnumerable<Prediction> predictions)
    {
        var isStandalone = redundancy.Groups is [{ Kind: GroupKind.SingleServers }];
        if (isStandalone)
            return null;
        if (redundancy.Groups.Any(group => group.Kind != GroupKind.Proxies && !group.HasReplicas))
            return "Without replicas, one failed node causes an outage.";

        var outages = predictions.Where(prediction => prediction.Outcome != FailureOutcome.GoesOn).ToList();
        if (outages.Any(outage => outage.Node is not null))
            return "One failed node can cause an outage.";
        if (outages.Count > 0 && redundancy.MustSurvive(FailureDomainKind.Zone))
            return "One failed zone can cause an outage.";
        if (!redundancy.MustSurvive(FailureDomainKind.Node))
            return "With placement.faultTolerance: none, pods may end up on one node.";
        return null;
    }
}

/// <summary>An item of the <see cref="ProductionChecklist"/> that a deployment lacks.</summary>
/// <param name="Item">"backups", "tls", "monitoring", "protect" or "spread".</param>
/// <param name="Risk">What can happen without the item, as a sentence.</param>
public sealed record ProductionGap(string Item, string Risk);

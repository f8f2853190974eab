using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Placement;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health;

/// <summary>
/// The comparison of a deployment with its declaration, which <c>status</c>, the preview and <c>up</c> share. A
/// deployment is only ok if everything that is declared exists and works, nothing else serves its clients or uses its
/// volumes, and all of that could be checked. Pure.
/// </summary>
/// <param name="Findings">The findings, each cause before its consequences.</param>
public sealed record DeploymentHealth(ImmutableArray<Finding> Findings)
{
    public HealthLevel Level => Findings.Select(finding => finding.Level).DefaultIfEmpty(HealthLevel.Ok).Max();

    /// <summary>What the failure of each node and zone would do; empty while pods or servers have a fault.</summary>
    public ImmutableArray<Prediction> Predictions { get; init; } = [];

    public static DeploymentHealth Evaluate(Declaration declaration, Observation observation)
    {
        // The other rules leave out the symptoms of what these two find, so the faults are determined first.
        var context = new HealthContext(declaration, observation);
        context = context with { PodFaults = [.. PodRules.Find(context)] };
        context = context with { NetworkFaults = [.. ReachabilityRules.Find(context)] };

        var situation = SituationOf(context);
        var rules = RuleList.All.Where(rule => rule.AppliesIn.HasFlag(situation));
        var health = Combine(rules.SelectMany(rule => rule.Find(context)));
        var placement = situation == Situation.Working ? PlacementFindings.For(context) : null;
        return health with { Predictions = placement?.Predict() ?? [] };
    }

    /// <summary>Evaluates what an update from <paramref name="last"/> to <paramref name="target"/> reverts.</summary>
    public static DeploymentHealth EvaluateBeforeUpdate(Declaration last, Declaration target, Observation observation)
    {
        var existing = last.ServicesAddedBy(target)
            .Where(service => observation.Find(Kinds.Service, service.Name) is not null);
        // The placement of groups that the update reshapes no longer matters. Otherwise the new settings decide.
        var redundancy = last.HasSameGroupsAs(target) ? target.Redundancy : null;
        var compared = last.WithoutServicesGivenUpBy(target).With(existing) with { Redundancy = redundancy };
        compared = compared with { Objects = [.. compared.Objects.Select(WithoutAbandonedSize)] };
        var health = Evaluate(compared, observation);
        return health with { Findings = health.Findings.RemoveAll(IsRolledBack) };

        // An interrupted update may have declared a size that the workload never got, and that is given up now.
        DeclaredObject WithoutAbandonedSize(DeclaredObject declared)
        {
            var size = target.OfKind(declared.Kind).FirstOrDefault(next => next.Name == declared.Name)?.Replicas;
            var found = observation.Find(declared.Kind, declared.Name);
            var hasTargetSize = size is not null && found is { IsScaledByPulumi: true } && found.Replicas == size;
            return hasTargetSize ? declared with { Replicas = size } : declared;
        }

        // The pods that an unfinished scale-in or stop was about to remove may be declared again.
        bool IsRolledBack(Finding finding)
        {
            if (finding.Message.Is(StopErrors.PodRemains))
                return !target.IsStopped;
            return finding.Message.Is(HealthErrors.UpdateUnfinished)
                && finding.Subjects is [_, ..] pods && pods.All(target.HasPod);
        }
    }

    /// <summary>Merges equal findings, also from several deployments. Dead nodes come first, and notes last.</summary>
    public static DeploymentHealth Combine(IEnumerable<Finding> findings) => new(
    [
        .. Finding.Merge(findings).OrderBy(finding => !IsAboutADeadNode(finding))
            .ThenBy(finding => finding.Level == HealthLevel.Ok),
    ]);

    /// <summary>The reasons why <c>up</c> must not begin.</summary>
    /// <param name="target">What is declared now. A surplus server that it declares isn't removed.</param>
    /// <param name="allowDataLoss">The codes with which the user has given consent.</param>
    public IEnumerable<Diagnostic> Refusals(Declaration target, string allowDataLoss)
    {
        foreach (var finding in Findings.Where(finding => finding.Action == UpAction.Refuse))
            yield return finding.ToDiagnostic();
        foreach (var finding in Losses(target))
        {
            var consent = new Consent(allowDataLoss, Consent.Next("", finding.LossUids.Order(StringComparer.Ordinal)));
            var risk = new Risk(RiskKind.Loss, finding.ToDiagnostic()) { Loss = finding.Loss };
            if (consent.Refusal(risk) is { } refusal)
                yield return refusal;
        }
    }

    /// <summary>The findings whose repair may lose writes.</summary>
    /// <inheritdoc cref="Refusals" path="/param[@name='target']"/>
    public IEnumerable<Finding> Losses(Declaration target) => Findings
        .Where(finding => finding.Action == UpAction.RevertWithConsent && !finding.Subjects.All(target.HasPod));

    private static Situation SituationOf(HealthContext context)
    {
        if (SuccessorRules.Find(context).Any())
            return Situation.Replaced;
        if (!context.Observation.Knows(Kinds.Pod))
            return Situation.PodsUnknown;
        if (context.Declaration.IsStopped)
            return Situation.Stopped;

        var hasFault = context.Faults.Concat(TopologyRules.Find(context)).Any(found => found.Level != HealthLevel.Ok);
        return hasFault ? Situation.Faulty : Situation.Working;
    }

    private static bool IsAboutADeadNode(Finding finding) =>
        finding.Message.Is(HealthErrors.NodeNotReady) || finding.Message.Is(HealthErrors.NodeUnreachable);
}

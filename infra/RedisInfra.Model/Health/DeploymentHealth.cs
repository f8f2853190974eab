using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Rollout;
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

    public static DeploymentHealth Evaluate(Declaration declaration, Observation observation)
    {
        var gaps = observation.Gaps.Where(gap => !gap.IsNotServed).Select(Describe);
        List<Finding> findings = [.. ObjectRules.Check(declaration, observation), .. gaps];
        if (observation.Knows(Kinds.Pod))
            findings.AddRange(CheckPods(declaration, observation));
        return Combine(findings);
    }

    /// <summary>Evaluates what an update from <paramref name="last"/> to <paramref name="target"/> reverts.</summary>
    public static DeploymentHealth EvaluateBeforeUpdate(Declaration last, Declaration target, Observation observation)
    {
        var existing = last.ServicesAddedBy(target)
            .Where(service => observation.Find(Kinds.Service, service.Name) is not null);
        return Evaluate(last.WithoutServicesGivenUpBy(target).With(existing), observation);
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

    private static IEnumerable<Finding> CheckPods(Declaration declaration, Observation observation)
    {
        var roster = new PodRoster(declaration, observation.Pods);
        var causes = new PodRules(declaration, observation, roster).Check().ToList();
        var faultyPods = causes.SelectMany(cause => cause.Subjects).ToHashSet();
        var uncheckedPods = causes.Where(cause => cause.Level == HealthLevel.Unknown)
            .SelectMany(cause => cause.Subjects).ToHashSet();
        var workingPods = roster.Declared.Where(pod => !faultyPods.Contains(pod.Name)).ToList();
        return
        [
            .. causes,
            .. new CertificateRules(observation, roster).Check(),
            .. new ExclusivityRules(declaration, observation, roster).Check(),
            .. observation.Topologies.SelectMany(new TopologyRules(faultyPods, uncheckedPods).Check),
            .. workingPods.SelectMany(ServerRules.FindRisks),
            .. new ReplicaRules(observation, workingPods).Check(),
            .. observation.Topologies.SelectMany(new FailoverRules(workingPods).Check),
            .. new RiskRules(declaration, observation, roster).Check(),
        ];
    }

    private static Finding Describe(Gap gap)
    {
        var subject = gap.Name is null ? Kinds.ResourceOf(gap.Kind) : $"{gap.Kind} {gap.Name}";
        if (gap.Permission is not { } permission)
        {
            var text = $"Kubernetes couldn't be asked: {gap.Reason.TrimEnd('.')}.";
            return Finding.About(subject, HealthLevel.Unknown, HealthErrors.ObjectsUnchecked, text);
        }

        // Many users only have permissions in their namespace, and pods show most faults of nodes and volumes.
        var level = Kinds.IsClusterWide(gap.Kind) ? HealthLevel.Ok : HealthLevel.Unknown;
        return Finding.About(
            subject, level, HealthErrors.PermissionMissing, $"Reading this needs the RBAC permission {permission}.");
    }

    private static bool IsAboutADeadNode(Finding finding) =>
        finding.Message.Is(HealthErrors.NodeNotReady) || finding.Message.Is(HealthErrors.NodeUnreachable);
}

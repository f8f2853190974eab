using System.Collections.Immutable;
using RedisInfra.Contract.Backups;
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
        // All other findings would be consequences of the takeover, which nobody should repair.
        if (SuccessorRules.FindReplacement(observation) is { } replaced)
            return new([replaced]);

        var gaps = observation.Gaps.Where(gap => !gap.IsNotServed).Select(Describe);
        var restores = observation.UnfinishedRestores.Select(
            restore => new Finding(HealthLevel.Failing, RestoreSecret.Unfinished(restore.Name, restore.Summary)));
        List<Finding> findings = [.. ObjectRules.Check(declaration, observation), .. restores, .. gaps];
        if (!observation.Knows(Kinds.Pod))
            return Combine(findings);
        if (declaration.IsStopped)
            return Combine(findings.Concat(new StoppedRules(declaration, observation).Check()));

        var pods = CheckPods(declaration, observation);
        return Combine(findings.Concat(pods.Findings)) with { Predictions = pods.Predictions };
    }

    /// <summary>Evaluates what an update from <paramref name="last"/> to <paramref name="target"/> reverts.</summary>
    public static DeploymentHealth EvaluateBeforeUpdate(Declaration last, Declaration target, Observation observation)
    {
        var existing = last.ServicesAddedBy(target)
            .Where(service => observation.Find(Kinds.Service, service.Name) is not null);
        // The placement of groups that the update reshapes no longer matters. Otherwise the new settings decide.
        var redundancy = last.HasSameGroupsAs(target) ? target.Redundancy : null;
        var compared = last.WithoutServicesGivenUpBy(target).With(existing) with { Redundancy = redundancy };
        var health = Evaluate(compared, observation);
        return health with { Findings = health.Findings.RemoveAll(IsRolledBack) };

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

    private static DeploymentHealth CheckPods(Declaration declaration, Observation observation)
    {
        var roster = new PodRoster(declaration, observation.Pods);
        var causes = FindCauses(declaration, observation, roster);
        var faultyPods = causes.SelectMany(cause => cause.Subjects).ToHashSet();
        var uncheckedPods = causes.Where(cause => cause.Level == HealthLevel.Unknown)
            .SelectMany(cause => cause.Subjects).ToHashSet();
        var workingPods = roster.Declared.Where(pod => !faultyPods.Contains(pod.Name)).ToList();
        var topologyRules = new TopologyRules(faultyPods, uncheckedPods);
        var disagreements = observation.Topologies.SelectMany(topologyRules.Check).ToList();
        var hasFault = causes.Concat(disagreements).Any(finding => finding.Level != HealthLevel.Ok);
        // While something has failed, that cause matters, and not what a further failure would do.
        var placement = hasFault ? new DeploymentHealth([]) : CheckPlacement(declaration, observation, roster);
        ImmutableArray<Finding> findings =
        [
            .. causes,
            .. new CertificateRules(observation, roster).Check(),
            .. new ExclusivityRules(declaration, observation, roster).Check(),
            .. OrphanRules.Check(declaration, observation, roster),
            .. disagreements,
            .. workingPods.SelectMany(ServerRules.FindRisks),
            .. FlushRules.Find(declaration, workingPods),
            .. LoginRules.Check(observation, workingPods),
            .. ServerRules.FindDisconnections(observation, workingPods),
            .. new ReplicaRules(observation, workingPods).Check(),
            .. ClockRules.Check(workingPods),
            .. observation.Topologies.SelectMany(new FailoverRules(workingPods).Check),
            .. new RiskRules(declaration, observation, roster).Check(),
            .. placement.Findings,
        ];
        return placement with { Findings = findings };
    }

    /// <summary>A server that its peers can't reach comes first, because its replicas are unready for that.</summary>
    private static List<Finding> FindCauses(Declaration declaration, Observation observation, PodRoster roster)
    {
        var ofPods = new PodRules(declaration, observation, roster).Check().ToList();
        var working = roster.Declared.ExceptBy(ofPods.SelectMany(cause => cause.Subjects), pod => pod.Name);
        var reachability = new ReachabilityRules(observation, [.. working]);
        return [.. observation.Topologies.SelectMany(reachability.Check), .. reachability.CheckProxies(), .. ofPods];
    }

    private static DeploymentHealth CheckPlacement(Declaration declaration, Observation observation, PodRoster roster)
    {
        if (PlacementFindings.For(declaration, observation, roster) is { } rules)
            return new([.. rules.Check()]) { Predictions = rules.Predict() };

        // A preview doesn't read the servers' topology, and leaves unsettled roles to the resource Topology.
        if (declaration.Redundancy is not { } redundancy || observation.Topologies.IsEmpty)
            return new([]);
        var unsettled = HealthErrors.ServerUnchecked.At(
            redundancy.Deployment,
            "Pods or roles were changing, so it isn't known what the failure of a node or zone would do.",
            remedy: "Check again. If it doesn't pass, run `redisinfra up`.");
        return new([new Finding(HealthLevel.Unknown, unsettled)]);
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
        var need = $"Reading this needs the RBAC permission {permission}.";
        var zones = gap.Kind == Kinds.Node ? " The loss of a zone isn't judged where the zones aren't known." : "";
        return Finding.About(subject, level, KubernetesErrors.MissingPermission, need + zones);
    }

    private static bool IsAboutADeadNode(Finding finding) =>
        finding.Message.Is(HealthErrors.NodeNotReady) || finding.Message.Is(HealthErrors.NodeUnreachable);
}

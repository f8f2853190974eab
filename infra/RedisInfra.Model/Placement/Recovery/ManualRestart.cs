using System.Collections.Immutable;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>
/// Decides about a restart that a person has asked for. Such a restart changes no setting, so it needs no data check,
/// as long as the deployment is as declared. Pure.
/// </summary>
public static class ManualRestart
{
    /// <summary>The findings that a restart doesn't make worse. Any other finding prevents a restart.</summary>
    private static readonly DiagnosticDescriptor[] s_harmless =
    [
        HealthErrors.SinglePointOfFailure, HealthErrors.NoSafePlacement, HealthErrors.CertificateExpires,
        HealthErrors.TooManyClients, HealthErrors.RepeatedFullSyncs, HealthErrors.MemoryGuardActed,
        HealthErrors.ProxyKilled, HealthErrors.BuffersTooLarge, HealthErrors.WritesLost,
        HealthErrors.Suspended, ServerErrors.MemoryFull, BackupErrors.ScheduleFailing, SharedErrors.NoUsableBackup,
        SharedErrors.RetentionFailing, SharedErrors.KeysDropped, SharedErrors.HoldCheckFailed,
        ServerErrors.MemoryNearlyFull, HealthErrors.FieldsAdded, SharedErrors.BackupKeyChanged,
        HealthErrors.MemoryGuardInsufficient,
    ];

    /// <summary>The findings that a broken pod causes. Such a pod serves nobody, and a restart may repair it.</summary>
    private static readonly DiagnosticDescriptor[] s_causedByBrokenPod =
    [
        HealthErrors.PodNotReady, HealthErrors.RefusesClients, HealthErrors.NotServing, HealthErrors.TopologyDiffers,
    ];

    /// <summary>The pods in the order in which they restart, one after another.</summary>
    /// <param name="names">The pods to restart; empty for all servers and Sentinels.</param>
    /// <exception cref="DiagnosticException">Some of the names aren't pods of the deployment.</exception>
    public static ImmutableArray<RolloutPod> Plan(
        Declaration declaration, Observation observation, IReadOnlyCollection<string> names)
    {
        var roster = new PodRoster(declaration, observation.Pods);
        var known = roster.Declared.Select(pod => pod.Name).ToList();
        if (names.Except(known).ToList() is [_, ..] unknown)
            throw new DiagnosticException([.. unknown.Select(name => DescribeUnknown(name, known))]);

        var order = RolloutPlan.Order(
            from workload in declaration.Workloads.Index()
            from pod in roster.PodsOf(workload.Item)
            where names.Count == 0 ? IsServerOrSentinel(pod) : names.Contains(pod.Name)
            select new RolloutPod(pod.Name, workload.Index, pod.IsReady, HasFollowers(pod, observation)));

        // A replica that has lost its master isn't ready either, and can only restart once that master is repaired.
        var replicas = roster.Declared.Where(pod => pod.ReadInfo()?.Text("role") == "slave")
            .Select(pod => pod.Name).ToHashSet();
        return [.. order.OrderBy(pod => pod.IsReady || replicas.Contains(pod.Name))];
    }

    /// <summary>The reasons why no pod may restart now.</summary>
    /// <param name="deployment">The deployment in messages.</param>
    /// <param name="findings">The findings of <c>status</c> for this observation.</param>
    /// <param name="next">The pod that restarts next; null after the last pod.</param>
    public static IReadOnlyList<Diagnostic> FindObstacles(
        string deployment, Observation observation, IEnumerable<Finding> findings, RolloutPod? next)
    {
        if (observation.Topologies.Any(topology => topology.IsMovingKeys))
            return [PlacementErrors.KeysAreMoving.At(deployment)];

        // A pod that has only failed since the plan stops the restart, because the restart may be the cause.
        var isReadyNow = observation.Pods.Any(pod => pod.Name == next?.Name && pod.IsReady);
        var repairsPod = next is { IsReady: false } && !isReadyNow;
        var tolerated = repairsPod ? s_harmless.Concat(s_causedByBrokenPod) : s_harmless;
        var obstacles = findings.Where(finding => finding.Level != HealthLevel.Ok)
            .Where(finding => !tolerated.Any(finding.Message.Is));
        return [.. obstacles.Select(finding => finding.ToDiagnostic())];
    }

    /// <summary>Whether a deleted pod is gone, and a new pod of its workload is ready.</summary>
    public static bool IsReplaced(ObservedPod deleted, Observation before, Observation now)
    {
        var newPods = now.Pods.ExceptBy(before.Pods.Select(pod => pod.Uid), pod => pod.Uid);
        var isGone = now.Pods.All(pod => pod.Uid != deleted.Uid);
        return isGone && newPods.Any(pod => pod.Workload == deleted.Workload && pod.IsReady);
    }

    /// <summary>The names of the pods whose clients have no other server while the pod restarts.</summary>
    public static IEnumerable<string> FindOutages(Observation observation, IEnumerable<RolloutPod> plan)
    {
        var pods = observation.Pods.IntersectBy(plan.Select(pod => pod.Name), pod => pod.Name);
        return pods.Where(pod => IsOnlyPod(pod) || IsMasterWithoutReplica(pod)).Select(pod => pod.Name);

        bool IsOnlyPod(ObservedPod pod) => observation.Pods.Count(other => other.Workload == pod.Workload) == 1;

        bool IsMasterWithoutReplica(ObservedPod pod) =>
            pod.ReadInfo()?.Text("role") == "master" && !HasFollowers(pod, observation);
    }

    private static bool IsServerOrSentinel(ObservedPod pod) =>
        pod.IsDataServer || pod.Container == ServerContainers.Sentinel;

    private static bool HasFollowers(ObservedPod pod, Observation observation)
    {
        if (pod.ReadInfo() is { } info)
            return info.Text("role") == "master" && info.Replicas.Any();

        return observation.Topologies.OfType<ObservedTopology.Ensemble>().SelectMany(ensemble => ensemble.Servers)
            .Any(answer => answer.Role == ZookeeperRole.Leader && answer.Server.Pod == pod.Name);
    }

    private static Diagnostic DescribeUnknown(string name, IReadOnlyList<string> known)
    {
        var remedy = Spelling.Nearest(name, known) is { } meant
            ? $"Did you mean \"{meant}\"?"
            : "Correct the name. `redisinfra status` lists the pods.";
        return CommandLineErrors.UnknownName.At(name, "The deployment has no pod with this name.", remedy: remedy);
    }
}

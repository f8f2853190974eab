using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>
/// Plans the safe repairs, one phase at a time: members meet each other, open slots are finished or closed,
/// cluster-allow-replica-migration is restored where a killed run left it at no, and replicas are reassigned. A problem
/// whose repair could lose a key is only reported. Pure.
/// </summary>
public static class RepairPlanner
{
    /// <summary>Problems that the members usually resolve among themselves within seconds.</summary>
    private static readonly HealthCode[] s_settling =
    [
        HealthCode.StateNotOk, HealthCode.NodeUnknown, HealthCode.NodeFailing, HealthCode.LinkDown,
        HealthCode.SlotsDisputed, HealthCode.EpochCollision, HealthCode.RoleDisputed, HealthCode.ReplicaLinkDown,
        HealthCode.ReplicaWithoutMaster,
    ];

    /// <summary>Plans the next phase.</summary>
    /// <param name="where">The cluster, for messages.</param>
    /// <param name="observed">The views of all members of the cluster.</param>
    /// <param name="counts">The number of keys that every master holds of each open slot.</param>
    public static RepairPlan Plan(string where, ObservedCluster observed, OpenSlotCounts counts)
    {
        var unrepaired = RepairLimits.Find(where, observed).ToList();
        var (meets, unmet) = MeetChoice.Choose(where, observed);
        unrepaired.AddRange(unmet);
        if (meets.Length > 0)
            return new RepairPlan([.. meets], [.. unrepaired], null);
        var settling = Settling(observed);
        if (unrepaired.Any(finding => finding.Severity == Severity.Error))
            return new RepairPlan([], [.. unrepaired], settling);
        if (OpenSlotPlan.IsOpen(observed))
            return OpenSlots(observed, counts);
        if (settling is not null && !IsAboutReplicas(observed))
            return new RepairPlan([], [.. unrepaired], settling);
        if (RestoreReplicaMigration(observed) is { IsEmpty: false } kept)
            return new RepairPlan(kept, [.. unrepaired], null);
        var (moves, replicaProblems) = ReplicaChoice.Choose(where, observed);
        unrepaired.AddRange(replicaProblems);
        return new RepairPlan([.. moves], [.. unrepaired], moves.IsEmpty && replicaProblems.IsEmpty ? settling : null);
    }

    private static RepairPlan OpenSlots(ObservedCluster observed, OpenSlotCounts counts)
    {
        var resolution = OpenSlotPlan.Resolve(observed, counts);
        // No slot is migrated while another open slot is undecided, because the migration needs to know the state of
        // all open slots.
        ImmutableArray<RepairStep> steps = resolution.Refusals.IsEmpty && !resolution.Steps.IsEmpty
            ? [new RepairStep.FinishOpenSlots(resolution.Steps)]
            : [];
        return new RepairPlan(steps, resolution.Refusals, steps.IsEmpty ? resolution.Waiting : null);
    }

    /// <summary>
    /// The steps that set cluster-allow-replica-migration back to yes. There are none during an atomic slot migration,
    /// because the run that changed the setting may still be active and need it.
    /// </summary>
    private static ImmutableArray<RepairStep> RestoreReplicaMigration(ObservedCluster observed)
    {
        if (observed.Live.Any(view => !view.SlotTasks.IsEmpty))
            return [];

        var kept = observed.Live.Where(view => view.IsRoleKept);
        return [.. kept.Select(view => new RepairStep.AllowReplicaMigration(view.Member))];
    }

    private static string? Settling(ObservedCluster observed) => Errors(observed).FirstOrDefault()?.ToString();

    private static bool IsAboutReplicas(ObservedCluster observed) => Errors(observed).All(finding =>
        finding.Code is HealthCode.ReplicaLinkDown or HealthCode.ReplicaWithoutMaster);

    private static IEnumerable<HealthFinding> Errors(ObservedCluster observed) =>
        ClusterHealth.Check(observed, allowsEmptyShards: true).Where(finding =>
            finding.Severity == Severity.Error && s_settling.Contains(finding.Code));
}

using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Plans which slots move where. Pure: the same views, load and request give the same plan.</summary>
public static class RebalancePlanner
{
    /// <summary>
    /// Plans the moves after which every shard owns its part and leaving members own nothing. Checks everything that
    /// can be known before slots move.
    /// </summary>
    /// <param name="observed">One view for each of the request's members, in their order.</param>
    /// <param name="load">The data of each slot; <see cref="ClusterLoad.Empty"/> plans by the number of slots
    /// alone.</param>
    /// <param name="counts">The number of keys that every master holds of each open slot.</param>
    /// <param name="request">The wanted distribution.</param>
    /// <exception cref="InvalidOperationException">The views aren't those of the request's members, or a plan broke an
    /// invariant (both are bugs).</exception>
    public static RebalanceResult Plan(
        ObservedCluster observed, ClusterLoad load, OpenSlotCounts counts, RebalanceRequest request)
    {
        RebalanceInvariants.CheckEntry(observed, request);
        var denied = FormationChecks.Denied(observed, request.Desired);
        if (denied.Length > 0)
            return new RebalanceResult.Refused(denied);
        var situation = RebalanceInput.Create(observed, request);
        if (UnreachableReasons(situation) is { } silent)
            return new RebalanceResult.NotReady(silent);

        var scan = ViewScan.From(situation);
        var refused = MembershipChecks.Refusals(situation, scan);
        if (refused.Length > 0)
            return new RebalanceResult.Refused(refused);
        if (MembershipChecks.Unsettled(situation, scan) is { } unsettled)
            return new RebalanceResult.NotReady(unsettled);
        if (OpenSlotPlan.IsOpen(observed))
            return scan.Disputed is { } other ? new RebalanceResult.NotReady(other) : Resume(situation, counts);
        if (OwnershipChecks.Unsettled(situation, scan) is { } disputed)
            return new RebalanceResult.NotReady(disputed);
        var unowned = OwnershipChecks.Refusals(situation);
        if (unowned.Length > 0)
            return new RebalanceResult.Refused(unowned);
        if (OwnershipChecks.NotServing(situation) is { } down)
            return new RebalanceResult.NotReady(down);
        return Moves(situation, scan, load);
    }

    private static RebalanceResult Moves(RebalanceInput situation, ViewScan scan, ClusterLoad load)
    {
        var draft = RebalanceDraft.Create(situation, scan, load);
        var refused = draft.Refusals();
        if (refused.Length > 0)
            return new RebalanceResult.Refused(refused);
        if (TaskChecks.UnderWay(draft) is { } tasks)
            return tasks;
        if (draft.Moves.IsEmpty)
            return new RebalanceResult.Balanced();
        RebalanceInvariants.CheckExit(situation.PlannedMasters, draft.Quotas, draft.Moves);
        return new RebalanceResult.Steps(draft.ToPlan());
    }

    private static RebalanceResult Resume(RebalanceInput situation, OpenSlotCounts counts)
    {
        var resolution = OpenSlotPlan.Resolve(situation.Observed, counts);
        if (resolution.Refusals.Length > 0)
            return new RebalanceResult.Refused(resolution.Refusals);
        if (resolution.Waiting is { } reason)
            return new RebalanceResult.NotReady(reason);
        return new RebalanceResult.Resume(resolution.Steps)
        {
            KeepRole = RoleKeepers.Find(situation, RoleKeepers.EmptiedBy(situation, resolution.Steps)),
        };
    }

    private static string? UnreachableReasons(RebalanceInput situation)
    {
        var silent = situation.Observed.Unreachable.Where(view => !situation.Assumed.Contains(view.Member.Name))
            .Select(view => $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})").ToList();
        return silent.Count == 0 ? null : string.Join("; ", silent);
    }
}

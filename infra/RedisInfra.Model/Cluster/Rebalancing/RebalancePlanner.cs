using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;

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
    /// <exception cref="InvalidOperationException">The views don't match the request's members, or a plan broke an
    /// invariant (both are bugs).</exception>
    public static RebalanceResult Plan(
        ObservedCluster observed, ClusterLoad load, OpenSlotCounts counts, RebalanceRequest request)
    {
        RebalanceInvariants.CheckEntry(observed, request);
        var denied = FormationRules.Denied(observed, request.Desired);
        if (denied.Length > 0)
            return new RebalanceResult.Refused(denied);
        var input = RebalanceInput.Create(observed, request);
        if (UnreachableReasons(input) is { } unreachable)
            return new RebalanceResult.NotReady(unreachable);

        var scan = ViewScan.From(input);
        var refused = MembershipRules.Refusals(input, scan);
        if (refused.Length > 0)
            return new RebalanceResult.Refused(refused);
        if (MembershipRules.Unsettled(input, scan) is { } unsettled)
            return new RebalanceResult.NotReady(unsettled);
        if (OpenSlotPlan.IsOpen(observed))
            return scan.Disputed is { } other ? new RebalanceResult.NotReady(other) : Resume(input, counts);
        if (OwnershipRules.Unsettled(input, scan) is { } disputed)
            return new RebalanceResult.NotReady(disputed);
        var unowned = OwnershipRules.Refusals(input);
        if (unowned.Length > 0)
            return new RebalanceResult.Refused(unowned);
        if (OwnershipRules.NotServing(input) is { } down)
            return new RebalanceResult.NotReady(down);
        return Moves(input, load);
    }

    private static RebalanceResult Moves(RebalanceInput input, ClusterLoad load)
    {
        var outdated = input.Request.Target?.RefusalFor(
            input.Where, input.Request.Desired.Shards.Length,
            input.PlannedMasters.Select(master => (master.ShardNumber, master.Owned)), input.ById.Keys);
        if (outdated is not null)
            return new RebalanceResult.Refused([outdated]);

        var draft = RebalanceDraft.Create(input, load);
        var refused = draft.Refusals();
        if (refused.Length > 0)
            return new RebalanceResult.Refused(refused);
        if (TaskRules.UnderWay(draft) is { } tasks)
            return tasks;
        if (draft.Moves.IsEmpty)
            return draft.ToBalanced();
        RebalanceInvariants.CheckExit(input.PlannedMasters, draft.Quotas, draft.Moves);
        return new RebalanceResult.Steps(draft.ToPlan());
    }

    private static RebalanceResult Resume(RebalanceInput input, OpenSlotCounts counts)
    {
        var resolution = OpenSlotPlan.Resolve(input.Observed, counts, input.Request.Successors);
        if (resolution.Refusals.Length > 0)
            return new RebalanceResult.Refused(resolution.Refusals);
        if (resolution.Waiting is { } reason)
            return new RebalanceResult.NotReady(reason);
        return new RebalanceResult.Resume(resolution.Steps)
        {
            KeepRole = RoleKeepers.Find(input, RoleKeepers.EmptiedBy(input, resolution.Steps)),
        };
    }

    private static string? UnreachableReasons(RebalanceInput input)
    {
        var unreachable = input.Observed.Unreachable.Where(view => !input.AssumedNewMembers.Contains(view.Member.Name))
            .Select(view => $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})").ToList();
        return unreachable.Count == 0 ? null : Amounts.Clauses(unreachable);
    }
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>Builds the steps that remain of a removal, in the order of their phases.</summary>
internal static class RemovalStepBuilder
{
    public static ImmutableArray<RemovalStep> Build(RemovalInput input, IReadOnlySet<string> resetInThisRun) =>
    [
        .. ForgetGone(input), .. ForgetFormerIds(input), .. Rejoins(input), .. ShardChangeSteps(input),
        .. Switchovers(input), .. MoveSlots(input), .. ReassignReplicaSteps(input), .. Forgets(input),
        .. Resets(input, resetInThisRun),
    ];

    /// <summary>Returns why the first step can't be taken yet; null if it can.</summary>
    public static string? Waiting(RemovalInput input, ImmutableArray<RemovalStep> steps)
    {
        if (steps[0].Phase is RemovalPhase.ChangeShard or RemovalPhase.Switchover)
        {
            var stuck = steps.TakeWhile(step => step.Phase == steps[0].Phase).OfType<RemovalStep.Switchover>()
                .FirstOrDefault(step => step.Candidates.IsEmpty);
            return stuck is null ? null : $"no staying replica of {stuck.From.Name} is connected to it at the moment";
        }
        // A member is only forgotten or reset while the staying members own all slots.
        var mustWait = steps[0].Phase >= RemovalPhase.Forget && !input.IsCarriedByStaying;
        return mustWait ? "the staying members don't own all slots yet" : null;
    }

    private static IEnumerable<RemovalStep> ForgetGone(RemovalInput input)
    {
        foreach (var group in input.UnknownPeers.GroupBy(peer => peer.SeenBy.Member))
        {
            ImmutableArray<NodeId> ids =
            [
                .. group.Select(peer => peer.Record)
                    .Where(record => record is { IsFailing: true, Slots.IsEmpty: true }
                        && input.MayBeUnreachable(record))
                    .Select(record => record.Id).Order(),
            ];
            if (ids.IsEmpty)
                continue;
            yield return new RemovalStep.Forget(
                group.Key, ids, RemovalPhase.ForgetGone, "it is gone and owns nothing");
        }
    }

    private static IEnumerable<RemovalStep> ForgetFormerIds(RemovalInput input) =>
        from view in input.Staying.Concat(input.Leaving.Where(input.IsKnown))
        let ids = input.FormerIds.Where(view.Knows).Order().ToImmutableArray()
        where !ids.IsEmpty
        select new RemovalStep.Forget(view.Member, ids, RemovalPhase.ForgetGone, "its member has a new id now");

    /// <summary>The steps for members that are alone, and stay in their shards.</summary>
    private static IEnumerable<RemovalStep> Rejoins(RemovalInput input) =>
        from view in input.Staying.Except(input.MembersChangingShard)
        where input.MustRejoin(view)
        select new RemovalStep.Follow(view.Member, input.OwnerOf(view.Member.Shard)!.Member, view.Member)
        {
            Phase = RemovalPhase.ChangeShard,
            Reason = $"{view.Member.Name} isn't part of the cluster",
        };

    private static IEnumerable<RemovalStep> Switchovers(RemovalInput input) =>
        input.Leaving.Where(input.NeedsSwitchover).OrderBy(view => view.Member.Name, StringComparer.Ordinal)
            .Select(view => new RemovalStep.Switchover(view.Member, Candidates(input, view)));

    /// <summary>
    /// The members that may replace a master: its staying replicas whose link is up. If there are none, one member that
    /// is about to change to the master's shard.
    /// </summary>
    private static ImmutableArray<Member> Candidates(RemovalInput input, NodeView.Live master)
    {
        var linked = LinkedReplicas(input, master);
        var wasElectedInAnotherShard = !input.StaysAsShard(master.Member.Shard);
        if (wasElectedInAnotherShard)
            return [.. linked.Where(replica => input.HasOnlyReplicas(replica.Shard))];
        if (!linked.IsEmpty)
            return linked;

        var joining = input.MembersChangingShard.Where(view => view.Member.Shard == master.Member.Shard)
            .Where(view => input.IsToFollow(view) || input.OwnsOldShard(view));
        return [.. joining.Select(view => view.Member).Take(1)];
    }

    private static ImmutableArray<Member> LinkedReplicas(RemovalInput input, NodeView.Live master) =>
    [
        .. input.StayingReplicasOf(master).Where(replica => replica.IsMasterLinkUp)
            .Select(replica => replica.Member).OrderBy(member => member.Name, StringComparer.Ordinal),
    ];

    /// <summary>
    /// The steps for members that change their shard. A replica starts to replicate the master of its new shard. A
    /// master first does a switchover in its old shard.
    /// </summary>
    private static IEnumerable<RemovalStep> ShardChangeSteps(RemovalInput input)
    {
        foreach (var view in input.MembersChangingShard)
        {
            var oldShard = input.Request.OldShardsByMember[view.Member.Name];
            var reason = $"{view.Member.Name} changes from shard {oldShard} to {view.Member.Shard}";
            if (input.OwnsOldShard(view))
            {
                var candidates = LinkedReplicas(input, view).Where(replica => replica.Shard == oldShard);
                yield return new RemovalStep.Switchover(view.Member with { Shard = oldShard }, [.. candidates])
                {
                    Phase = RemovalPhase.ChangeShard,
                    Reason = reason,
                };
            }
            else if (input.IsToFollow(view))
            {
                var owner = input.OwnerOf(view.Member.Shard)!;
                yield return new RemovalStep.Follow(view.Member, owner.Member, view.Member)
                {
                    Phase = RemovalPhase.ChangeShard,
                    Reason = reason,
                };
            }
        }
    }

    private static IEnumerable<RemovalStep> MoveSlots(RemovalInput input)
    {
        ImmutableArray<Member> owners =
        [
            .. input.Leaving.Where(view => !view.Self.Slots.IsEmpty && !input.NeedsSwitchover(view))
                .Select(view => view.Member),
        ];
        var isUnderWay = input.Staying.Concat(input.Leaving).Any(view =>
            (view.Self.IsMaster && !view.Self.OpenSlots.IsEmpty) || !view.SlotTasks.IsEmpty);
        if (!owners.IsEmpty || isUnderWay)
            yield return new RemovalStep.MoveSlots(owners);
    }

    /// <summary>
    /// The steps that give staying replicas of a leaving master another master. Such replicas exist in an adopted
    /// cluster whose replicas are distributed differently from the declaration.
    /// </summary>
    private static IEnumerable<RemovalStep> ReassignReplicaSteps(RemovalInput input)
    {
        var followers = input.Staying.Where(view => view.Self.Master is not null)
            .CountBy(view => view.Self.Master!.Value).ToDictionary();
        foreach (var view in input.Leaving.Where(view => view.Self.IsMaster && !input.NeedsSwitchover(view)))
        {
            foreach (var replica in input.StayingReplicasOf(view))
            {
                var master = input.Staying.Where(other => !other.Self.Slots.IsEmpty)
                    .OrderBy(other => other.Member.Shard == replica.Member.Shard ? 0 : 1)
                    .ThenBy(other => followers.GetValueOrDefault(other.Self.Id))
                    .ThenBy(other => other.Member.Name, StringComparer.Ordinal).FirstOrDefault();
                if (master is null)
                    continue;
                followers[master.Self.Id] = followers.GetValueOrDefault(master.Self.Id) + 1;
                yield return new RemovalStep.Follow(replica.Member, master.Member, view.Member);
            }
        }
    }

    private static IEnumerable<RemovalStep> Forgets(RemovalInput input)
    {
        foreach (var view in input.Staying)
        {
            ImmutableArray<NodeId> ids =
                [.. input.Leaving.Select(other => other.Self.Id).Where(view.Knows).Order()];
            if (ids.IsEmpty)
                continue;
            yield return new RemovalStep.Forget(
                view.Member, ids, RemovalPhase.Forget, "a node comes back if any other node remembers it");
        }
    }

    private static IEnumerable<RemovalStep> Resets(RemovalInput input, IReadOnlySet<string> resetInThisRun)
    {
        foreach (var view in input.Leaving)
        {
            var retires = input.Request.RetiringMemberNames.Contains(view.Member.Name) && input.BelongedToCluster(view);
            var isCleared = resetInThisRun.Contains(view.Member.Name) && IsFresh(view);
            if (retires && !view.IsRetired)
                yield return new RemovalStep.Retire(view.Member);
            else if (!retires && !isCleared)
                yield return new RemovalStep.Reset(view.Member);
        }
    }

    private static bool IsFresh(NodeView.Live view) => view.Records.Length == 1 && view.KeyCount == 0
        && view.Self is { IsMaster: true, Slots.IsEmpty: true, ConfigEpoch: 0 };
}

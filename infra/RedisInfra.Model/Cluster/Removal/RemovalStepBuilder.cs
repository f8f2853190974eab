using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>Builds the remaining steps, by phase.</summary>
internal static class RemovalStepBuilder
{
    public static ImmutableArray<RemovalStep> Build(RemovalInput situation, IReadOnlySet<string> cleared) =>
    [
        .. ForgetGone(situation), .. Changes(situation), .. Switchovers(situation), .. MoveSlots(situation),
        .. Follows(situation), .. Forgets(situation), .. Resets(situation, cleared),
    ];

    /// <summary>Returns why the first step can't be taken yet, or null.</summary>
    public static string? Waiting(RemovalInput situation, ImmutableArray<RemovalStep> steps)
    {
        if (steps[0].Phase is RemovalPhase.ChangeShard or RemovalPhase.Switchover)
        {
            var stuck = steps.TakeWhile(step => step.Phase == steps[0].Phase).OfType<RemovalStep.Switchover>()
                .FirstOrDefault(step => step.Candidates.IsEmpty);
            return stuck is null ? null : $"no staying replica of {stuck.From.Name} is connected to it at the moment";
        }
        // A node is forgotten or reset only while the staying members own all slots.
        return steps[0].Phase < RemovalPhase.Forget || situation.IsCarriedByStaying ? null
            : "the staying members don't own all slots yet";
    }

    private static IEnumerable<RemovalStep> ForgetGone(RemovalInput situation)
    {
        foreach (var group in situation.Strangers.GroupBy(stranger => stranger.SeenBy.Member))
        {
            ImmutableArray<NodeId> ids =
            [
                .. group.Select(stranger => stranger.Record)
                    .Where(record => record is { IsFailing: true, Slots.IsEmpty: true }
                        && situation.MayBeUnreachable(record))
                    .Select(record => record.Id).Order(),
            ];
            if (ids.IsEmpty)
                continue;
            yield return new RemovalStep.Forget(
                group.Key, ids, RemovalPhase.ForgetGone, "it is gone and owns nothing");
        }
    }

    private static IEnumerable<RemovalStep> Switchovers(RemovalInput situation) =>
        situation.Leaving.Where(situation.HandsOver).OrderBy(view => view.Member.Name, StringComparer.Ordinal)
            .Select(view => new RemovalStep.Switchover(view.Member, Candidates(situation, view)));

    /// <summary>Staying replicas whose link is up; if there are none, a member that is about to follow.</summary>
    private static ImmutableArray<Member> Candidates(RemovalInput situation, NodeView.Live view)
    {
        ImmutableArray<Member> follow =
        [
            .. situation.StayingReplicasOf(view).Where(replica => replica.IsMasterLinkUp)
                .Select(replica => replica.Member).OrderBy(member => member.Name, StringComparer.Ordinal),
        ];
        return !follow.IsEmpty ? follow :
        [
            .. situation.Changing.Where(other => other.Member.Shard == view.Member.Shard
                    && (situation.IsToFollow(other) || situation.OwnsItsOld(other)))
                .Select(other => other.Member).Take(1),
        ];
    }

    /// <summary>
    /// Steps for members that change their shard: a replica follows the master of the new shard; a master first hands
    /// over the slots of the old one.
    /// </summary>
    private static IEnumerable<RemovalStep> Changes(RemovalInput situation)
    {
        foreach (var view in situation.Changing)
        {
            var old = situation.Request.Changing[view.Member.Name];
            var reason = $"{view.Member.Name} changes from shard {old} to {view.Member.Shard}";
            if (situation.OwnsItsOld(view))
            {
                yield return new RemovalStep.Switchover(view.Member with { Shard = old },
                [
                    .. situation.StayingReplicasOf(view)
                        .Where(replica => replica.IsMasterLinkUp && replica.Member.Shard == old)
                        .Select(replica => replica.Member).OrderBy(member => member.Name, StringComparer.Ordinal),
                ])
                {
                    Phase = RemovalPhase.ChangeShard,
                    Reason = reason,
                };
            }
            else if (situation.IsToFollow(view))
            {
                var owner = situation.OwnerOf(view.Member.Shard)!;
                yield return new RemovalStep.Follow(view.Member, owner.Member, view.Member)
                {
                    Phase = RemovalPhase.ChangeShard,
                    Reason = reason,
                };
            }
        }
    }

    private static IEnumerable<RemovalStep> MoveSlots(RemovalInput situation)
    {
        ImmutableArray<Member> owners =
        [
            .. situation.Leaving.Where(view => !view.Self.Slots.IsEmpty && !situation.HandsOver(view))
                .Select(view => view.Member),
        ];
        var isUnderWay = situation.Staying.Concat(situation.Leaving).Any(view =>
            (view.Self.IsMaster && !view.Self.OpenSlots.IsEmpty) || !view.SlotTasks.IsEmpty);
        if (!owners.IsEmpty || isUnderWay)
            yield return new RemovalStep.MoveSlots(owners);
    }

    /// <summary>
    /// Steps for staying replicas of a leaving master. They exist in an adopted cluster whose replicas are distributed
    /// differently from the declaration.
    /// </summary>
    private static IEnumerable<RemovalStep> Follows(RemovalInput situation)
    {
        var followers = situation.Staying.Where(view => view.Self.Master is not null)
            .CountBy(view => view.Self.Master!.Value).ToDictionary();
        foreach (var view in situation.Leaving.Where(view => view.Self.IsMaster && !situation.HandsOver(view)))
        {
            foreach (var replica in situation.StayingReplicasOf(view))
            {
                var master = situation.Staying.Where(other => !other.Self.Slots.IsEmpty)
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

    private static IEnumerable<RemovalStep> Forgets(RemovalInput situation)
    {
        foreach (var view in situation.Staying)
        {
            ImmutableArray<NodeId> ids =
                [.. situation.Leaving.Select(other => other.Self.Id).Where(view.Knows).Order()];
            if (ids.IsEmpty)
                continue;
            yield return new RemovalStep.Forget(
                view.Member, ids, RemovalPhase.Forget, "a node comes back if any other node remembers it");
        }
    }

    private static IEnumerable<RemovalStep> Resets(RemovalInput situation, IReadOnlySet<string> cleared)
    {
        foreach (var view in situation.Leaving)
        {
            var retires = situation.Request.Retiring.Contains(view.Member.Name) && situation.IsPart(view);
            if (retires && !view.IsRetired)
                yield return new RemovalStep.Retire(view.Member);
            else if (!retires && (!cleared.Contains(view.Member.Name) || !IsFresh(view)))
                yield return new RemovalStep.Reset(view.Member);
        }
    }

    private static bool IsFresh(NodeView.Live view) => view.Records.Length == 1 && view.KeyCount == 0
        && view.Self is { IsMaster: true, Slots.IsEmpty: true, ConfigEpoch: 0 };
}

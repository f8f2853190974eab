using System.Collections.Immutable;
using RedisInfra.Model.Observation;
using RedisInfra.Model.Topology;

namespace RedisInfra.Model.Departure;

/// <summary>Builds the remaining steps, by phase.</summary>
internal static class DepartureStepBuilder
{
    public static ImmutableArray<DepartureStep> Build(DepartureSituation situation, IReadOnlySet<string> cleared) =>
    [
        .. ForgetGone(situation), .. Changes(situation), .. HandOvers(situation), .. MoveSlots(situation),
        .. Follows(situation), .. Forgets(situation), .. Resets(situation, cleared),
    ];

    /// <summary>Returns why the first step can't be taken yet, or null.</summary>
    public static string? Waiting(DepartureSituation situation, ImmutableArray<DepartureStep> steps)
    {
        if (steps[0].Phase is DeparturePhase.ChangeShard or DeparturePhase.HandOver)
        {
            var stuck = steps.TakeWhile(step => step.Phase == steps[0].Phase).OfType<DepartureStep.HandOver>()
                .FirstOrDefault(step => step.Candidates.IsEmpty);
            return stuck is null ? null : $"no staying replica of {stuck.From.Name} is connected to it at the moment";
        }
        // A node is forgotten or reset only while the staying members own all slots.
        return steps[0].Phase < DeparturePhase.Forget || situation.IsCarriedByStaying ? null
            : "the staying members don't own all slots yet";
    }

    private static IEnumerable<DepartureStep> ForgetGone(DepartureSituation situation)
    {
        foreach (var group in situation.Strangers.GroupBy(stranger => stranger.SeenBy.Member))
        {
            ImmutableArray<NodeId> ids =
            [
                .. group.Select(stranger => stranger.Record)
                    .Where(record => record is { IsFailing: true, Slots.IsEmpty: true }
                        && situation.MayBeSilent(record))
                    .Select(record => record.Id).Order(),
            ];
            if (ids.IsEmpty)
                continue;
            yield return new DepartureStep.Forget(
                group.Key, ids, DeparturePhase.ForgetGone, "it is gone and owns nothing");
        }
    }

    private static IEnumerable<DepartureStep> HandOvers(DepartureSituation situation) =>
        situation.Leaving.Where(situation.HandsOver).OrderBy(view => view.Member.Name, StringComparer.Ordinal)
            .Select(view => new DepartureStep.HandOver(view.Member, Candidates(situation, view)));

    /// <summary>Staying replicas whose link is up; if there are none, a member that is about to follow.</summary>
    private static ImmutableArray<Member> Candidates(DepartureSituation situation, NodeView.Live view)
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
    private static IEnumerable<DepartureStep> Changes(DepartureSituation situation)
    {
        foreach (var view in situation.Changing)
        {
            var old = situation.Request.Changing[view.Member.Name];
            var reason = $"{view.Member.Name} changes from shard {old} to {view.Member.Shard}";
            if (situation.OwnsItsOld(view))
            {
                yield return new DepartureStep.HandOver(view.Member with { Shard = old },
                [
                    .. situation.StayingReplicasOf(view)
                        .Where(replica => replica.IsMasterLinkUp && replica.Member.Shard == old)
                        .Select(replica => replica.Member).OrderBy(member => member.Name, StringComparer.Ordinal),
                ])
                {
                    Phase = DeparturePhase.ChangeShard,
                    Reason = reason,
                };
            }
            else if (situation.IsToFollow(view))
            {
                var owner = situation.OwnerOf(view.Member.Shard)!;
                yield return new DepartureStep.Follow(view.Member, owner.Member, view.Member)
                {
                    Phase = DeparturePhase.ChangeShard,
                    Reason = reason,
                };
            }
        }
    }

    private static IEnumerable<DepartureStep> MoveSlots(DepartureSituation situation)
    {
        ImmutableArray<Member> owners =
        [
            .. situation.Leaving.Where(view => !view.Self.Slots.IsEmpty && !situation.HandsOver(view))
                .Select(view => view.Member),
        ];
        var isUnderWay = situation.Staying.Concat(situation.Leaving).Any(view =>
            (view.Self.IsMaster && !view.Self.OpenSlots.IsEmpty) || !view.SlotTasks.IsEmpty);
        if (!owners.IsEmpty || isUnderWay)
            yield return new DepartureStep.MoveSlots(owners);
    }

    /// <summary>
    /// Steps for staying replicas of a leaving master. They exist in an adopted cluster whose replicas are distributed
    /// differently from the declaration.
    /// </summary>
    private static IEnumerable<DepartureStep> Follows(DepartureSituation situation)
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
                yield return new DepartureStep.Follow(replica.Member, master.Member, view.Member);
            }
        }
    }

    private static IEnumerable<DepartureStep> Forgets(DepartureSituation situation)
    {
        foreach (var view in situation.Staying)
        {
            ImmutableArray<NodeId> ids =
                [.. situation.Leaving.Select(other => other.Self.Id).Where(view.Knows).Order()];
            if (ids.IsEmpty)
                continue;
            yield return new DepartureStep.Forget(
                view.Member, ids, DeparturePhase.Forget, "a node comes back if any other node remembers it");
        }
    }

    private static IEnumerable<DepartureStep> Resets(DepartureSituation situation, IReadOnlySet<string> cleared)
    {
        foreach (var view in situation.Leaving)
        {
            var retires = situation.Request.Retiring.Contains(view.Member.Name) && situation.IsPart(view);
            if (retires && !view.IsRetired)
                yield return new DepartureStep.Retire(view.Member);
            else if (!retires && (!cleared.Contains(view.Member.Name) || !IsFresh(view)))
                yield return new DepartureStep.Reset(view.Member);
        }
    }

    private static bool IsFresh(NodeView.Live view) => view.Records.Length == 1 && view.KeyCount == 0
        && view.Self is { IsMaster: true, Slots.IsEmpty: true, ConfigEpoch: 0 };
}

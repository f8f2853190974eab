using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// Decides what to do with an open slot, from its state at all nodes (after a stopped move, or a failover during a
/// move). Clients use the owner, so where owner and importer both have a key, the owner's value is right.
/// </summary>
internal static class OpenSlotEvidence
{
    public static void Judge(
        OpenSlotInput input, OpenSlotCase open, OpenSlotCounts counts, OpenSlotVerdicts verdicts)
    {
        var uncounted = input.Masters.Where(view => counts.KeysAt(view.Member.Name, open.Slot) is null).ToList();
        foreach (var view in uncounted)
            verdicts.Uncounted(open, view);
        if (uncounted.Count > 0)
            return;
        if (open.Ends.Any(end => end.PeerMaster is null) && input.Observed.Unreachable.Any())
        {
            verdicts.Unsettled(open, "the node at the other end may be one that doesn't answer");
            return;
        }
        var slot = new CountedSlot(open, counts, input.Masters);
        switch (open.Claimants.Length)
        {
            case 0:
                verdicts.Refuse(open, ClusterErrors.SlotsWithoutOwner.At(
                    OpenSlotVerdicts.Where,
                    "These slots are open, and no member claims them.",
                    cause: "It isn't known which member should own them.",
                    remedy: ClusterErrors.OpenSlotUndecidable.Remedy));
                break;
            case 1:
                JudgeOwned(slot, open.Claimants[0], verdicts);
                break;
            case 2 when open.Claimants[0].Self.ConfigEpoch > open.Claimants[1].Self.ConfigEpoch:
                JudgeCommitted(slot, open.Claimants[0], open.Claimants[1], verdicts);
                break;
            default:
                verdicts.Unsettled(open, $"{Names(open.Claimants)} claim the same slots; they will soon agree");
                break;
        }
    }

    /// <summary>
    /// Handles a migration that the destination has committed without the source knowing. Once the source is told, it
    /// deletes the keys of the slot that it still has.
    /// </summary>
    private static void JudgeCommitted(
        CountedSlot slot, NodeView.Live owner, NodeView.Live source, OpenSlotVerdicts verdicts)
    {
        if (slot.Keys(source) > 0)
        {
            verdicts.Refuse(slot.Open, ClusterErrors.OpenSlotUndecidable.At(
                OpenSlotVerdicts.Where,
                $"{owner.Member.Name} owns these slots now, and {source.Member.Name} still has some of their keys.",
                cause: $"{source.Member.Name} would delete these keys when it learns of the new owner."));
            return;
        }
        if (!CloseOthers(slot, [owner, source], verdicts))
            return;
        verdicts.Announce(slot.Open, owner, source);
    }

    private static void JudgeOwned(CountedSlot slot, NodeView.Live owner, OpenSlotVerdicts verdicts)
    {
        var holders = slot.Masters.Where(view => view != owner && slot.Keys(view) > 0).ToList();
        if (holders.Count > 1)
        {
            verdicts.Refuse(slot.Open, KeysElsewhere(owner, holders));
            return;
        }
        if (holders.Count == 1)
        {
            JudgeSplit(slot, owner, holders[0], verdicts);
            return;
        }
        var others = slot.Open.Ends.Where(end => end.At != owner).ToList();
        var outgoing = slot.Open.Ends.FirstOrDefault(end => end.At == owner && !end.IsImporting);
        if (others is [{ IsImporting: true } only] && only.PeerMaster == owner && outgoing?.PeerMaster == only.At)
        {
            verdicts.Finish(slot.Open, owner, only.At, "it is open at both ends");
            return;
        }
        foreach (var end in slot.Open.Ends)
            verdicts.Close(slot.Open, end.At, WhyUnneeded(end));
    }

    /// <summary>
    /// Handles a slot of which one other node has keys: either it got them from the owner, or their origin is unknown.
    /// </summary>
    private static void JudgeSplit(
        CountedSlot slot, NodeView.Live owner, NodeView.Live holder, OpenSlotVerdicts verdicts)
    {
        if (slot.Open.IsOpenedByStart(holder, slot.Counts))
        {
            verdicts.Refuse(slot.Open, ClusterErrors.KeysMissingAtOwner.At(
                OpenSlotVerdicts.Where,
                $"{holder.Member.Name} has restarted with keys of these slots that their owner {owner.Member.Name} "
                    + "lacks.",
                remedy: $"{DestructiveAdvice.DeleteKeysOfSlots(holder.Member.Name)}. Then run the command again."));
            return;
        }
        var incoming = slot.Open.Ends.FirstOrDefault(end => end.At == holder && end.IsImporting);
        var outgoing = slot.Open.Ends.FirstOrDefault(end => end.At == owner && !end.IsImporting);
        var isDestination = incoming is null ? outgoing?.PeerMaster == holder : incoming.PeerMaster == owner;
        if (!isDestination)
        {
            verdicts.Refuse(slot.Open, ClusterErrors.OpenSlotUndecidable.At(
                OpenSlotVerdicts.Where,
                $"{holder.Member.Name} has keys of these slots that didn't come from their owner "
                    + $"{owner.Member.Name}."));
            return;
        }
        foreach (var end in slot.Open.Ends.Where(end => end.At != holder && end.At != owner))
            verdicts.Close(slot.Open, end.At, WhyUnneeded(end));
        if (outgoing is not null && outgoing.PeerMaster != holder)
            verdicts.Close(slot.Open, owner, $"{outgoing.Peer} holds no keys of it, but {holder.Member.Name} does");
        var reason = (outgoing, incoming) switch
        {
            (not null, not null) => "it is open at both ends",
            (null, _) => $"{holder.Member.Name} imports it and holds keys of it; its owner lost the flag in a failover",
            _ => $"{holder.Member.Name} holds keys of it; it lost the flag in a failover",
        };
        verdicts.Finish(slot.Open, owner, holder, reason);
    }

    /// <summary>Closes the slot at nodes that aren't part of its move; refuses if one of them has keys.</summary>
    private static bool CloseOthers(CountedSlot slot, NodeView.Live[] participants, OpenSlotVerdicts verdicts)
    {
        var holders = slot.Masters.Where(view => !participants.Contains(view) && slot.Keys(view) > 0).ToList();
        if (holders.Count > 0)
        {
            verdicts.Refuse(slot.Open, KeysElsewhere(participants[0], holders));
            return false;
        }
        foreach (var end in slot.Open.Ends.Where(end => !participants.Contains(end.At)))
            verdicts.Close(slot.Open, end.At, WhyUnneeded(end));
        return true;
    }

    private static Diagnostic KeysElsewhere(NodeView.Live owner, IEnumerable<NodeView.Live> holders) =>
        ClusterErrors.OpenSlotUndecidable.At(
            OpenSlotVerdicts.Where,
            $"{owner.Member.Name} owns these slots, and some of their keys are on {Names(holders)}.");

    private static string WhyUnneeded(OpenSlotCase.End end) => end.IsImporting
        ? $"{end.At.Member.Name} imports it from {end.Peer} but holds no keys that its owner lacks"
        : $"{end.At.Member.Name} migrates it to {end.Peer}, which holds no keys of it";

    private static string Names(IEnumerable<NodeView.Live> views) =>
        string.Join(" and ", views.Select(view => view.Member.Name).Order(StringComparer.Ordinal));

    private sealed record CountedSlot(
        OpenSlotCase Open, OpenSlotCounts Counts, ImmutableArray<NodeView.Live> Masters)
    {
        public long Keys(NodeView.Live view) => Counts.KeysAt(view.Member.Name, Open.Slot) ?? 0;
    }
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>The plan that replaces the lost masters of a Redis Cluster. Pure.</summary>
/// <param name="Promotions">One promotion for each lost master that has a replica with keys.</param>
/// <param name="Unserved">The slots that have no master even after the promotions.</param>
/// <param name="IsMajorityGone">Whether half of the masters or more are lost, even if they were replaced.</param>
public sealed record ClusterRecovery(ImmutableArray<Promotion> Promotions, SlotSet Unserved, bool IsMajorityGone)
{
    /// <summary>Whether there is work. After an interruption, the epochs may still have to be raised.</summary>
    public bool HasWork => !Promotions.IsEmpty || (IsMajorityGone && Unserved.IsEmpty);

    /// <param name="views">The views of all declared members.</param>
    /// <param name="lost">The pods that have no ready node.</param>
    /// <param name="infos">The answers to INFO, by the names of the pods.</param>
    /// <exception cref="DiagnosticException">A lost member may run, or another member can't be asked.</exception>
    public static ClusterRecovery Plan(
        ObservedCluster views, IReadOnlyCollection<string> lost, IReadOnlyDictionary<string, InfoText> infos)
    {
        var alive = views.Live.Select(view => view.Self.Id).ToHashSet();
        List<Diagnostic> refusals = [.. CheckAnswers(views, lost, infos), .. CheckSilence(views, alive)];
        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);

        var orphans = views.Live.Where(view => MasterOf(view) is { HasSlots: true } old && !alive.Contains(old.Id));
        var promotions = new List<Promotion>();
        var served = views.ClaimedSlots;
        foreach (var shard in orphans.GroupBy(view => view.Self.Master))
        {
            var candidates = shard.Select(view =>
                new Promotion(view.Member, MasterOf(view)!, new(view.Member.Name, infos[view.Member.Name])));
            refusals.AddRange(candidates.Where(candidate => candidate.Facts.HearsMaster).Select(candidate =>
                PlacementErrors.StillHeard.At(candidate.Replica.Name, "This replica still hears its master.")));
            if (ChooseBest(candidates) is not { } best)
                continue;

            // The new master gets the highest epoch, so any other owner would delete its keys of these slots.
            if (best.Master.Slots.Overlaps(served))
                refusals.Add(PlacementErrors.SlotsDisputed.At(best.Replica.Name));
            served = served.Union(best.Master.Slots);
            promotions.Add(best);
        }

        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);
        return new([.. promotions], SlotSet.All.Except(served), HasLostHalfOfItsMasters(views, alive));
    }

    /// <summary>
    /// Whether the epochs of the masters may be raised. A higher epoch only decides between two owners of a slot, so it
    /// changes nothing among members that agree on every slot, and move none.
    /// </summary>
    public static bool MayRaiseEpochs(ObservedCluster survivors)
    {
        var isDisjoint = survivors.Live.Sum(view => view.Self.Slots.Count) == survivors.ClaimedSlots.Count;
        var isMoving = survivors.Live.Any(view => view.Self.HasOpenSlots || !view.SlotTasks.IsEmpty);
        return isDisjoint && !isMoving && !survivors.Unreachable.Any();
    }

    private static NodeRecord? MasterOf(NodeView.Live replica) =>
        replica.Peers.FirstOrDefault(peer => peer.Id == replica.Self.Master);

    /// <summary>Offsets can only be compared within one history. The history that was heard last counts.</summary>
    private static Promotion? ChooseBest(IEnumerable<Promotion> candidates)
    {
        var withKeys = candidates.Where(candidate => candidate.Facts.HasKeys)
            .OrderByDescending(candidate => candidate.Facts.Offset)
            .ThenBy(candidate => candidate.Replica.Name, StringComparer.Ordinal)
            .ToList();
        var heardLast = withKeys.MinBy(candidate => candidate.Facts.SilenceSeconds ?? long.MaxValue);
        return withKeys.Find(candidate => candidate.Facts.ReplicationId == heardLast?.Facts.ReplicationId);
    }

    private static IEnumerable<Diagnostic> CheckAnswers(
        ObservedCluster views, IReadOnlyCollection<string> lost, IReadOnlyDictionary<string, InfoText> infos)
    {
        foreach (var view in views.Views)
        {
            var pod = view.Member.Name;
            if (lost.Contains(pod))
            {
                if (view is not NodeView.Unreachable { Reason: UnreachableReason.Unreachable })
                    yield return PlacementErrors.StillHeard.At(pod, "The pod answers, although its node isn't ready.");
            }
            else if (view is NodeView.Unreachable unreachable)
            {
                var text = $"The member couldn't be asked: {unreachable.Detail.TrimEnd('.')}.";
                yield return PlacementErrors.SurvivorUnchecked.At(pod, text);
            }
            else if (!infos.ContainsKey(pod))
            {
                yield return PlacementErrors.SurvivorUnchecked.At(pod, "The member's agent couldn't be asked.");
            }
        }
    }

    /// <summary>A lost replica that runs matters too, because it may have more data than the chosen replica.</summary>
    private static IEnumerable<Diagnostic> CheckSilence(ObservedCluster views, HashSet<NodeId> alive)
    {
        var heard = views.Live.SelectMany(
            view => view.Peers.Where(peer => !alive.Contains(peer.Id) && IsHeard(peer)),
            (view, peer) => (Listener: view.Member.Name, Peer: peer.Hostname ?? peer.Id.Short));
        return heard.GroupBy(pair => pair.Peer, pair => pair.Listener).Select(listeners =>
            PlacementErrors.StillHeard.At(listeners.Key, $"These members still hear it: {Amounts.List(listeners)}."));

        static bool IsHeard(NodeRecord peer) => !peer.IsFailing && !peer.Flags.HasFlag(NodeFlags.NoAddress);
    }

    private static bool HasLostHalfOfItsMasters(ObservedCluster views, HashSet<NodeId> alive)
    {
        if (views.Live.FirstOrDefault() is not { } view)
            return false;
        var gone = view.Peers.Count(peer => peer.IsMaster && !alive.Contains(peer.Id));
        return gone > 0 && 2 * gone >= view.Records.Count(record => record.HasSlots);
    }
}

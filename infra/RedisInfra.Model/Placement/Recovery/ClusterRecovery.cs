using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>The plan that replaces the lost masters of a Redis Cluster. Pure.</summary>
/// <param name="Promotions">One promotion for each lost master that has a replica with a copy.</param>
/// <param name="Unserved">The slots that have no master even after the promotions.</param>
/// <param name="ServesWithoutMajority">
/// Whether the survivors accept writes, or are about to, although half of the masters or more were lost.
/// </param>
public sealed record ClusterRecovery(ImmutableArray<Promotion> Promotions, SlotSet Unserved, bool ServesWithoutMajority)
{
    /// <summary>Whether there is work. After an interruption, the epochs may still have to be raised.</summary>
    public bool HasWork => !Promotions.IsEmpty || ServesWithoutMajority;

    /// <summary>Whether so many masters are lost that they may have held elections among themselves.</summary>
    public bool RaisesEpochs { get; private init; }

    /// <summary>What a person agrees to, for a comparison with a later plan.</summary>
    public string Summary => string.Join(", ", Promotions.Select(step => $"{step.Facts.Summary}: {step.Master.Slots}"));

    /// <param name="views">The views of all declared members.</param>
    /// <param name="lost">The pods that have no ready node, and those of each <see cref="StuckMaster"/>.</param>
    /// <param name="reports">The answers of the agents, by the names of the pods.</param>
    /// <exception cref="DiagnosticException">A lost member may run, or another member can't be asked.</exception>
    public static ClusterRecovery Plan(
        ObservedCluster views, IReadOnlyCollection<string> lost, IReadOnlyDictionary<string, HealthReport> reports)
    {
        var alive = views.Live.Select(view => view.Self.Id).ToHashSet();
        List<Diagnostic> refusals = [.. CheckAnswers(views, lost, reports), .. CheckSilence(views, alive)];
        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);

        var orphans = views.Live.Where(view => MasterOf(view) is { HasSlots: true } old && !alive.Contains(old.Id));
        var promotions = new List<Promotion>();
        var served = views.ClaimedSlots;
        foreach (var shard in orphans.GroupBy(view => view.Self.Master))
        {
            var candidates = shard.Select(PromotionOf).ToList();
            refusals.AddRange(candidates.Where(candidate => candidate.Facts.HearsMaster).Select(candidate =>
                PlacementErrors.StillHeard.At(candidate.Replica.Name, "This replica still hears its master.")));
            if (ChooseBest(candidates) is not { } best)
                continue;

            refusals.AddRange(CheckShard(best, views, lost, reports));

            // The new master gets the highest epoch, so any other owner would delete its keys of these slots.
            if (best.Master.Slots.Overlaps(served))
                refusals.Add(PlacementErrors.SlotsDisputed.At(best.Replica.Name));
            served = served.Union(best.Master.Slots);
            promotions.Add(best);
        }

        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);

        // With cluster-require-full-coverage no, the other shards accept writes although some slots have no master.
        var unserved = SlotSet.All.Except(served);
        var serves = unserved.IsEmpty || views.Live.Any(view => view.IsStateOk);
        var hasLostHalf = HasLostHalfOfItsMasters(views, alive);
        return new([.. promotions], unserved, serves && hasLostHalf) { RaisesEpochs = hasLostHalf };

        Promotion PromotionOf(NodeView.Live view)
        {
            var name = view.Member.Name;
            return new(view.Member, MasterOf(view)!, ReplicaFacts.From(name, reports[name]));
        }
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

    /// <summary>Whether the member that has this record of a peer still gets answers from that peer.</summary>
    internal static bool IsHeard(NodeRecord peer) => !peer.IsFailing && !peer.Flags.HasFlag(NodeFlags.NoAddress);

    private static NodeRecord? MasterOf(NodeView.Live replica) =>
        replica.Peers.FirstOrDefault(peer => peer.Id == replica.Self.Master);

    /// <summary>
    /// Offsets can only be compared within one history. The history that was heard last counts. A replica without keys
    /// is only chosen if no replica has any.
    /// </summary>
    private static Promotion? ChooseBest(List<Promotion> candidates)
    {
        var hasKeys = candidates.Any(candidate => candidate.Facts.HasKeys);
        var copies = candidates.Where(candidate => candidate.Facts.IsCopy && candidate.Facts.HasKeys == hasKeys)
            .OrderByDescending(candidate => candidate.Facts.Offset)
            .ThenBy(candidate => candidate.Replica.Name, StringComparer.Ordinal)
            .ToList();
        var heardLast = copies.MinBy(candidate => candidate.Facts.SilenceSeconds ?? long.MaxValue);
        return copies.Find(candidate => candidate.Facts.ReplicationId == heardLast?.Facts.ReplicationId);
    }

    /// <summary>A server that is stopped hears nobody. Its files only matter to its own shard.</summary>
    private static IEnumerable<Diagnostic> CheckAnswers(
        ObservedCluster views, IReadOnlyCollection<string> lost, IReadOnlyDictionary<string, HealthReport> reports)
    {
        foreach (var view in views.Views)
        {
            var pod = view.Member.Name;
            var report = reports.GetValueOrDefault(pod);
            var isSilent = view is NodeView.Unreachable { Reason: UnreachableReason.Unreachable };
            if (lost.Contains(pod))
            {
                if (!isSilent)
                    yield return PlacementErrors.StillHeard.At(pod, "The pod answers, although its node isn't ready.");
            }
            else if (view is NodeView.Unreachable unreachable)
            {
                var text = $"The member couldn't be asked: {unreachable.Detail.TrimEnd('.')}.";
                if (!isSilent || report is not { IsStopped: true })
                    yield return PlacementErrors.SurvivorUnchecked.At(pod, text);
            }
            else if (report is not { Info.Length: > 0 })
            {
                yield return PlacementErrors.SurvivorUnchecked.At(pod, "The member's agent couldn't be asked.");
            }
        }
    }

    /// <summary>
    /// Only the machines of declared pods are confirmed to be off, so the shard must have lost such a pod. And a member
    /// of the shard that is stopped must not have data, which may be newer than the replica's data.
    /// </summary>
    private static IEnumerable<Diagnostic> CheckShard(
        Promotion promotion, ObservedCluster views, IReadOnlyCollection<string> lost,
        IReadOnlyDictionary<string, HealthReport> reports)
    {
        var master = promotion.Master;
        var hosts = views.ViewOf(promotion.Replica)!.Peers.Where(peer => peer.Master == master.Id).Append(master)
            .Select(peer => peer.Hostname).ToList();
        var silent = views.Unreachable.Select(view => view.Member)
            .Where(member => member.Shard == promotion.Replica.Shard || hosts.Contains(member.Host))
            .Select(member => member.Name).ToList();
        if (!silent.Any(lost.Contains))
        {
            yield return PlacementErrors.SurvivorUnchecked.At(
                master.Hostname ?? master.Id.Short, "This master doesn't answer, but it is no pod of a lost node.");
        }

        foreach (var pod in silent.Except(lost).Where(pod => !reports[pod].IsStoppedWithoutData))
            yield return PlacementErrors.SurvivorUnchecked.At(pod, "Its server doesn't run, and its volume has data.");
    }

    /// <summary>A lost replica that runs matters too, because it may have more data than the chosen replica.</summary>
    private static IEnumerable<Diagnostic> CheckSilence(ObservedCluster views, HashSet<NodeId> alive)
    {
        var heard = views.Live.SelectMany(
            view => view.Peers.Where(peer => !alive.Contains(peer.Id) && IsHeard(peer)),
            (view, peer) => (Listener: view.Member.Name, Peer: peer.Hostname ?? peer.Id.Short));
        return heard.GroupBy(pair => pair.Peer, pair => pair.Listener).Select(listeners =>
            PlacementErrors.StillHeard.At(listeners.Key, $"These members still hear it: {Amounts.List(listeners)}."));
    }

    private static bool HasLostHalfOfItsMasters(ObservedCluster views, HashSet<NodeId> alive)
    {
        if (views.Live.FirstOrDefault() is not { } view)
            return false;
        var gone = view.Peers.Count(peer => peer.IsMaster && !alive.Contains(peer.Id));
        return gone > 0 && 2 * gone >= view.Records.Count(record => record.HasSlots);
    }
}

/// <summary>A replica of a Redis Cluster replaces its lost master without an election.</summary>
/// <param name="Master">The lost master, as the replica knows it.</param>
public sealed record Promotion(Member Replica, NodeRecord Master, ReplicaFacts Facts);

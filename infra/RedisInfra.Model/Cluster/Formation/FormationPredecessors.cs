using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds the old ids of declared members. A member that lost its disk has a new id, and nodes don't forget the old one
/// by themselves. The old one can't return: a member now answers at its name or address.
/// </summary>
internal static class FormationPredecessors
{
    /// <summary>Whether an undeclared node is a former id of a declared member.</summary>
    public static bool Is(FormationInput situation, NodeRecord record) =>
        situation.Observed.ById(record.Id) is null && (string.IsNullOrEmpty(record.Hostname)
            // Another node answers where it was.
            ? record.Flags.HasFlag(NodeFlags.NoAddress) || situation.Observed.Live.Any(view => IsAt(view, record))
            : situation.Desired.Members.Any(member => member.Host == record.Hostname)
                // Or a member reports its name, as one with an address outside of its Kubernetes cluster does.
                || situation.Observed.Live.Any(view => view.Self.IsNamedLike(record)));

    private static bool IsAt(NodeView.Live view, NodeRecord record) => record.Ip.Length > 0
        && record.Port == view.Self.Port
        && (record.Ip == view.Self.Ip || record.Ip == view.Member.GossipIp || record.Ip == view.Member.Host);

    /// <summary>
    /// Decides about slots whose owner lost its disk; null if there are none. A replica takes them over. Without a
    /// replica the keys are lost, and only the user may decide to give them up.
    /// </summary>
    public static FormationResult? Inherit(FormationInput situation)
    {
        var free = SlotSet.All.Except(situation.Observed.ClaimedSlots);
        var gone = situation.Observed.Live.SelectMany(view => view.Peers)
            .Where(record => record.Slots.Overlaps(free) && Is(situation, record)).DistinctBy(record => record.Id)
            .Select(record => new FormationStep.TakeOver(Heirs(situation, record), record.Slots)).ToList();
        if (gone.Count == 0)
            return null;
        var lost = gone.Where(step => step.Heirs.IsEmpty).ToImmutableArray();
        if (lost.IsEmpty)
        {
            var stuck = gone.Where(step => IsNeverCalledDead(situation, step)).ToImmutableArray<FormationStep>();
            return stuck.IsEmpty ? new FormationResult.NotReady(string.Join("; ", gone.Select(Words)))
                : new FormationResult.Steps(stuck, true);
        }
        return new FormationResult.Refused([.. lost.Select(step => ClusterErrors.SlotsWithoutOwner.At(
            $"Redis Cluster \"{situation.Desired.Name}\"",
            $"Slots {step.Slots} have no owner: their master has lost its disk, and no replica has their keys.",
            cause: "Giving them to an empty member would make the loss final.",
            remedy: $"Restore the master's disk and restart it. {DestructiveAdvice.AbandonSlots()}."))]);
    }

    /// <summary>Its replicas with keys, or all if none has any. After a restart, offsets don't show which.</summary>
    private static ImmutableArray<Member> Heirs(FormationInput situation, NodeRecord record)
    {
        var replicas = situation.Observed.Live.Where(view => view.Self.Master == record.Id).ToList();
        var areEmpty = replicas.All(view => view.KeyCount == 0);
        return [.. replicas.Where(view => areEmpty || view.KeyCount > 0).Select(view => view.Member)];
    }

    private static bool IsNeverCalledDead(FormationInput situation, FormationStep.TakeOver step) =>
        step.Heirs.Select(situation.View).Any(view => view.Peers.Any(record =>
            record.Id == view.Self.Master && record.Flags.HasFlag(NodeFlags.NoAddress)));

    private static string Words(FormationStep.TakeOver step) =>
        $"{Amounts.List(step.Heirs.Select(member => member.Name))} must take over slots {step.Slots}: their master "
        + "has lost its disk";

    /// <summary>Steps that make nodes forget old ids that all of them have marked as failed.</summary>
    public static IEnumerable<FormationStep.Forget> Forgets(FormationInput situation) =>
        from view in situation.Observed.Live
        let gone = view.Peers.Where(record => IsGone(record) && Is(situation, record)).Select(record => record.Id)
            .ToImmutableArray()
        where situation.Exists && gone.Length > 0
        select new FormationStep.Forget(view.Member, gone);

    /// <summary>
    /// Whether a node is marked as failed and owns nothing. Before that, nodes would tell each other about it again.
    /// </summary>
    public static bool IsGone(NodeRecord record) =>
        record.Slots.IsEmpty && (record.Flags & (NodeFlags.Failed | NodeFlags.NoAddress)) != 0;
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds failed replicas. A cluster can grow without them: when one returns, it learns the new members and slots from
/// the others.
/// </summary>
public static class DeadReplicas
{
    /// <summary>The unreachable members, if all of them are failed replicas.</summary>
    /// <returns>
    /// Empty if no member is unreachable, if no master with slots answers, or if a member has another problem, such as
    /// loading. Null while it isn't certain that the unreachable members are failed replicas, for example because not
    /// every master has marked them as failed.
    /// </returns>
    public static IReadOnlyList<Member>? Find(ObservedCluster observed)
    {
        var unreachable = observed.Unreachable.ToList();
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        var hasOtherProblem = unreachable.Any(view => view.Reason != UnreachableReason.Unreachable);
        if (unreachable.Count == 0 || owners.Count == 0 || hasOtherProblem)
            return [];

        var haveMasters = unreachable.All(view => owners.Any(owner => owner.Member.Shard == view.Member.Shard));
        var areDead = observed.ClaimedSlots.Equals(SlotSet.All) && haveMasters && owners.All(HasMarkedAllAsFailed);
        return areDead ? [.. unreachable.Select(view => view.Member)] : null;

        bool HasMarkedAllAsFailed(NodeView.Live owner)
        {
            var missing = owner.Peers.Where(record => observed.ById(record.Id) is null).ToList();
            // A master ignores gossip about the slots that it imports, so it still lists them at a replaced source.
            var imported = SlotSet.FromSlots(owner.Self.OpenSlots
                .Where(open => open.Direction == OpenSlotDirection.Importing).Select(open => open.Slot));
            var current = missing.Select(record => record with { Slots = record.Slots.Except(imported) });
            return missing.Count >= unreachable.Count && current.All(FormationPredecessors.IsGone);
        }
    }

    /// <summary>
    /// For the id of each dead member, the id of the master that owns the slots of its shard now. An open slot may
    /// still name a dead member, which can't say whom it follows. Members that can't be identified are left out.
    /// </summary>
    /// <param name="observed">The views of the other members.</param>
    /// <param name="dead">The result of <see cref="Find"/>.</param>
    public static ImmutableDictionary<NodeId, NodeId> Successors(ObservedCluster observed, IReadOnlyList<Member> dead)
    {
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        var failed = owners.SelectMany(view => view.Peers)
            .Where(record => record.Flags.HasFlag(NodeFlags.Failed)).DistinctBy(record => record.Id);
        var successors = ImmutableDictionary.CreateBuilder<NodeId, NodeId>();
        foreach (var record in failed)
        {
            var shards = dead.Where(member => member.HasAddressOf(record)).Select(member => member.Shard).ToList();
            var masters = owners.Where(owner => shards.Contains(owner.Member.Shard)).ToList();
            if (masters.Count == 1)
                successors.Add(record.Id, masters[0].Self.Id);
        }

        return successors.ToImmutable();
    }

    /// <summary>Whether the members that answer agree that the owners of all slots work.</summary>
    public static bool AreAllOwnersUp(ObservedCluster observed) => observed.Live.Any() && observed.Live.All(
        view => view.IsStateOk && !view.Peers.Any(record => record.IsFailing && !record.Slots.IsEmpty));

    /// <summary>The warning that an update continues without them.</summary>
    public static Diagnostic Warning(string cluster, IEnumerable<Member> dead) => ServerErrors.LittleRedundancy.At(
        $"Redis Cluster \"{cluster}\"",
        $"These replicas have failed: {Amounts.List(dead.Select(member => member.Name))}.",
        cause: "Their shards have a master, so up doesn't wait for them.",
        remedy: "Check their pods. They join by themselves when they run again.");
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Finds masters whose role must be kept. A master that gives up its last slot becomes a replica of the new owner, and
/// so do its replicas, unless cluster-allow-replica-migration is no (cluster.c, clusterUpdateSlotsConfigWith).
/// </summary>
internal static class RoleKeepers
{
    /// <summary>
    /// The members that need cluster-allow-replica-migration no: masters that give up all slots, and their replicas.
    /// </summary>
    public static ImmutableArray<Member> Find(RebalanceInput input, IEnumerable<Member> emptied)
    {
        var names = emptied.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var ids = input.Live.Where(view => names.Contains(view.Member.Name)).Select(view => view.Self.Id)
            .ToHashSet(NodeIdComparer.Instance);
        var keepers = input.Live.Where(view => view.AllowsReplicaMigration && IsEmptiedOrItsReplica(view));
        return [.. keepers.Select(view => view.Member).OrderBy(member => member.Name, StringComparer.Ordinal)];

        bool IsEmptiedOrItsReplica(NodeView.Live view) =>
            ids.Contains(view.Self.Id) || (view.Self.Master is { } master && ids.Contains(master));
    }

    /// <summary>Masters that own nothing after these slots are finished.</summary>
    public static IEnumerable<Member> EmptiedBy(RebalanceInput input, ImmutableArray<OpenSlotStep> steps)
    {
        var givenSlots = steps.ToLookup(SourceOf, step => step.Slot, StringComparer.Ordinal);
        foreach (var owner in input.Live.Where(view => !view.Self.Slots.IsEmpty))
        {
            var given = SlotSet.FromSlots(givenSlots[owner.Member.Name]);
            if (owner.Self.Slots.Except(given).IsEmpty)
                yield return owner.Member;
        }
    }

    /// <summary>The name of the master that gives up the slot; "" if the slot keeps its owner.</summary>
    private static string SourceOf(OpenSlotStep step) => step switch
    {
        OpenSlotStep.Finish finish => finish.From.Name,
        OpenSlotStep.Announce announce => announce.Tell[0].Name,
        _ => "",
    };
}

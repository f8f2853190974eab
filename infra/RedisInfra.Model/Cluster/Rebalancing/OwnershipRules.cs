using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Checks that every slot has one owner and that all nodes agree about it. Used when no slot is open.
/// </summary>
internal static class OwnershipRules
{
    /// <summary>Returns the disagreement that must settle first, or null.</summary>
    public static string? Unsettled(RebalanceInput input, ViewScan scan) =>
        Contested(input) ?? scan.Disputed ?? FailoverDue(input, scan);

    /// <summary>Refuses while slots have no owner: the former owner may come back with their keys.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RebalanceInput input)
    {
        var uncovered = Uncovered(input);
        if (uncovered.IsEmpty)
            return [];
        return
        [
            ClusterErrors.SlotsWithoutOwner.At(
                input.Where,
                $"Slots {uncovered} have no owner{input.Observed.Hearsay(uncovered)}.",
                remedy: $"Bring back the member that had them. {DestructiveAdvice.AbandonSlots()}."),
        ];
    }

    /// <summary>Returns a node that isn't ready although every slot has an owner, or null.</summary>
    public static string? NotServing(RebalanceInput input)
    {
        var down = input.Live.FirstOrDefault(view => !view.IsStateOk);
        return down is null ? null : $"{down.Member.Name} doesn't report cluster_state:ok yet";
    }

    private static SlotSet Uncovered(RebalanceInput input) => SlotSet.All.Except(
        SlotSet.FromRanges(input.Live.SelectMany(view => view.Self.Slots.Ranges)));

    private static string? Contested(RebalanceInput input)
    {
        var owners = new NodeView.Live?[SlotRange.SlotCount];
        foreach (var view in input.Live)
        {
            foreach (var slot in view.Self.Slots)
            {
                if (owners[slot] is { } other)
                    return $"{other.Member.Name} and {view.Member.Name} both claim slot {slot}; they will soon agree";
                owners[slot] = view;
            }
        }
        return null;
    }

    /// <summary>Waits for the replica of a dead node to be promoted.</summary>
    private static string? FailoverDue(RebalanceInput input, ViewScan scan)
    {
        if (Uncovered(input).IsEmpty)
            return null;
        foreach (var peer in scan.UndeclaredPeers.Where(peer => !peer.Record.Slots.IsEmpty))
        {
            var replica = input.Live.FirstOrDefault(view => view.Self.Master == peer.Record.Id);
            if (replica is not null)
                return $"{peer.Record.Id.Short} is down and {replica.Member.Name} is about to be promoted";
        }
        return null;
    }
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Checks that every slot has one owner and that all nodes agree about it. Used when no slot is open.
/// </summary>
internal static class OwnershipChecks
{
    /// <summary>Returns the disagreement that must settle first, or null.</summary>
    public static string? Unsettled(RebalanceInput situation, ViewScan scan) =>
        Contested(situation) ?? scan.Disputed ?? FailoverDue(situation, scan);

    /// <summary>Refuses while slots have no owner: the former owner may come back with their keys.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RebalanceInput situation)
    {
        var uncovered = Uncovered(situation);
        if (uncovered.IsEmpty)
            return [];
        return
        [
            ClusterErrors.SlotsWithoutOwner.At(
                situation.Where,
                $"Slots {uncovered} have no owner{situation.Observed.Hearsay(uncovered)}.",
                remedy: $"Bring back the member that had them. {DestructiveAdvice.AbandonSlots()}."),
        ];
    }

    /// <summary>Returns a node that isn't ready although every slot has an owner, or null.</summary>
    public static string? NotServing(RebalanceInput situation)
    {
        var down = situation.Live.FirstOrDefault(view => !view.IsStateOk);
        return down is null ? null : $"{down.Member.Name} doesn't report cluster_state:ok yet";
    }

    private static SlotSet Uncovered(RebalanceInput situation) => SlotSet.All.Except(
        SlotSet.FromRanges(situation.Live.SelectMany(view => view.Self.Slots.Ranges)));

    private static string? Contested(RebalanceInput situation)
    {
        var owners = new NodeView.Live?[SlotRange.SlotCount];
        foreach (var view in situation.Live)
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

    /// <summary>Waits for the replica of a dead node to take over its slots.</summary>
    private static string? FailoverDue(RebalanceInput situation, ViewScan scan)
    {
        if (Uncovered(situation).IsEmpty)
            return null;
        foreach (var stranger in scan.Strangers.Where(stranger => !stranger.Record.Slots.IsEmpty))
        {
            var replica = situation.Live.FirstOrDefault(view => view.Self.Master == stranger.Record.Id);
            if (replica is not null)
                return $"{stranger.Record.Id.Short} is down and {replica.Member.Name} is about to take over";
        }
        return null;
    }
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Checks for atomic slot migrations that a server is already carrying out, for our own stopped run or for others.
/// </summary>
internal static class TaskRules
{
    /// <summary>
    /// Returns null if no atomic migration is running. Waits for migrations that bring masters closer to their quotas,
    /// even if the plan would choose other slots, and for those that may even out the fill. Refuses any other.
    /// </summary>
    public static RebalanceResult? UnderWay(RebalanceDraft draft)
    {
        var tasks = draft.Input.Live.SelectMany(view => view.SlotTasks)
            .GroupBy(task => (task.Id, task.Slots)).Select(group => group.MinBy(IsSeenByReplica)!).ToList();
        if (tasks.Count == 0)
            return null;
        var spare = draft.Input.PlannedMasters.Select((master, i) => (master, i))
            .ToDictionary(pair => pair.master.Name, pair => draft.Spare(pair.i), StringComparer.Ordinal);
        var foreign = tasks.Where(task => !IsSeenByReplica(task) && !Helps(draft, task, spare)).ToList();
        if (foreign.Count == 0)
            return new RebalanceResult.NotReady(Amounts.Clauses(tasks.Select(task => Text(draft.Input, task))));
        return new RebalanceResult.Refused([.. foreign.Select(task => ServerErrors.AnotherRun.At(
            draft.Input.Where, $"{Text(draft.Input, task)}, which isn't part of the plan."))]);
    }

    /// <summary>A replica of Valkey lists its master's imports without their nodes, and for longer.</summary>
    private static bool IsSeenByReplica(SlotTask task) => task.State == "occurring-on-primary";

    /// <summary>
    /// Whether a migration goes from a master with too many slots to one with too few, and doesn't exceed either
    /// number. When slots are chosen by their bytes, a stopped run may have sent any slot to any shard that stays.
    /// </summary>
    private static bool Helps(RebalanceDraft draft, SlotTask task, Dictionary<string, int> spare)
    {
        var input = draft.Input;
        if (task.Source is not { } source || task.Destination is not { } destination)
            return false;
        if (!input.ById.TryGetValue(source, out var from) || !input.ById.TryGetValue(destination, out var to))
            return false;
        var left = task.Slots.Except(to.Self.Slots);
        // All slots have arrived, so the migration is about to end. Its source may have given away its last slot and be
        // a replica by now.
        if (left.IsEmpty)
            return true;
        if (!left.Except(from.Self.Slots).IsEmpty)
            return false;
        var isByBytes = draft.Choice.EvensFill || input.Request.Balance == SlotBalance.Bytes;
        if (isByBytes && input.PlannedMasters.Any(master => master.Member == to.Member && master.Weight > 0))
            return true;
        if (input.Request.Target is not null && left.All(slot => draft.OwnerOf(slot).Member == to.Member))
            return true;
        if (spare.GetValueOrDefault(from.Member.Name) < left.Count)
            return false;
        if (-spare.GetValueOrDefault(to.Member.Name) < left.Count)
            return false;
        spare[from.Member.Name] -= left.Count;
        spare[to.Member.Name] += left.Count;
        return true;
    }

    private static string Text(RebalanceInput input, SlotTask task) =>
        $"{Name(input, task.Source)} is moving slots {Shown(task.Slots)} to {Name(input, task.Destination)} "
            + $"({task.State})";

    private static string Name(RebalanceInput input, NodeId? id) =>
        id is { } known ? input.NameOf(known) : "a node";

    private static string Shown(SlotSet slots) => slots.IsEmpty ? "that it doesn't name" : slots.ToString();
}

using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>The parts of the text of a plan.</summary>
public static class PlanFormatter
{
    /// <summary>The text for a result without moves.</summary>
    public const string Balanced = "balanced: every shard owns its part, nothing needs to move";

    /// <summary>Explains the numbers of <see cref="Fill"/>.</summary>
    public const string FillLegend = "memory of keys, and % of maxmemory; ~ marks an estimate";

    private const int Percent = 100;

    /// <summary>Numbers of slots, keys and bytes.</summary>
    public static string Amount(int slots, long keys, long bytes) =>
        $"{Amounts.Count(slots, "slot")} with {Amounts.Count(keys, "key")}, {Estimate(bytes)}";

    /// <summary>Bytes that are estimated: "~1.5 MiB". No keys take exactly "0 B".</summary>
    public static string Estimate(long bytes) => (bytes == 0 ? "" : "~") + Amounts.Bytes(bytes);

    /// <summary>The data of a shard, with its part of maxmemory: "~29.9 MiB (89 %)".</summary>
    public static string Fill(long bytes, long maxBytes) =>
        maxBytes > 0 ? $"{Estimate(bytes)} ({((bytes * Percent) + (maxBytes / 2)) / maxBytes} %)" : Estimate(bytes);

    /// <summary>What a plan does for the fullest shard, as the end of a summary; "" if there is no data.</summary>
    public static string Relief(RebalancePlan plan)
    {
        if (plan.Fill.MaxBy(shard => shard.BytesBefore) is not { BytesBefore: > 0 } before)
            return "";
        var after = plan.Fill.MaxBy(shard => shard.BytesAfter)!;
        return $"; the fullest shard holds {Fill(before.BytesBefore, before.MaxBytes)} before, and "
            + $"{Fill(after.BytesAfter, after.MaxBytes)} after";
    }

    /// <summary>A plan on one line, with its time and method.</summary>
    public static string Summary(RebalancePlan plan)
    {
        var duration = MoveEstimate.Duration(plan.Moves, MoveSpeed.For(plan.Method));
        return $"{Amount(plan.Slots, plan.Keys, plan.Bytes)}, in {Amounts.Count(plan.Moves.Length, "move")}, about "
            + $"{Amounts.About(duration)} ({MigrationMethods.Describe(plan.Method)})";
    }

    /// <summary>The first ranges of a set, and the number of further ones.</summary>
    public static string Ranges(SlotSet slots, int maxRanges) =>
        Amounts.List(slots.Ranges.Select(range => range.ToString()), maxRanges);

    /// <summary>The steps for open slots; slots with the same step are listed together.</summary>
    public static IReadOnlyList<(SlotSet Slots, string Text)> OpenSlots(IEnumerable<OpenSlotStep> steps) =>
    [
        .. steps.GroupBy(Describe, StringComparer.Ordinal)
            .Select(group => (SlotSet.FromSlots(group.Select(step => step.Slot)), group.Key)),
    ];

    /// <summary>The functions that are copied before slots move.</summary>
    public static string Functions(FunctionCopy copy) =>
        $"functions are copied from {copy.From.Name} to {copy.To.Name} first";

    /// <summary>The text which says that cluster-allow-replica-migration is no while slots move.</summary>
    public static string KeepRole(IEnumerable<Member> members) =>
        "cluster-allow-replica-migration is no during the move, so that masters without slots stay masters: "
            + Amounts.List(members.Select(member => member.Name));

    private static string Describe(OpenSlotStep step) => step switch
    {
        OpenSlotStep.Finish finish => $"continue moving from {finish.From.Name} to {finish.To.Name}: {step.Reason}",
        OpenSlotStep.Close close => $"are closed at {close.At.Name}: {step.Reason}",
        OpenSlotStep.Announce announce => $"belong to {announce.Owner.Name}, which is announced to "
            + $"{Amounts.List(announce.Tell.Select(member => member.Name))}: {step.Reason}",
        _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} has no words"),
    };
}

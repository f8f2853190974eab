using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as lines for a terminal or a log.</summary>
public static class PlanText
{
    private const int MaxRanges = 4;

    /// <summary>The lines, the most important first.</summary>
    /// <param name="result">The result of planning.</param>
    /// <param name="isGentle">Whether the moves will pause in between; used for the estimated time.</param>
    public static ImmutableArray<string> Lines(RebalanceResult result, bool isGentle = false) => result switch
    {
        RebalanceResult.Steps { Plan: var plan } => Lines(plan, MoveSpeed.For(plan.Method, isGentle)),
        RebalanceResult.Resume resume =>
        [
            "a stopped move left slots open; they are finished first, then the rest is planned",
            .. PlanFormatter.OpenSlots(resume.Items)
                .Select(open => $"  slots {PlanFormatter.Ranges(open.Slots, MaxRanges)} {open.Text}"),
            .. KeepRole(resume.KeepRole),
        ],
        RebalanceResult.NotReady wait => [$"no plan yet: {wait.Reason}"],
        RebalanceResult.Refused refused =>
            ["refused, nothing is changed", .. refused.Diagnostics.Select(refusal => $"  {refusal}")],
        _ => [PlanFormatter.Balanced],
    };

    /// <summary>The lines for a plan, with the estimated time for a certain speed.</summary>
    public static ImmutableArray<string> Lines(RebalancePlan plan, MoveSpeed speed) =>
    [
        PlanFormatter.Summary(plan, speed),
        .. Rows(plan).Select(row => $"  {row}"),
        .. plan.FunctionCopies.Select(PlanFormatter.Functions),
        .. KeepRole(plan.KeepRole),
        .. plan.Warnings.Select(warning => $"warning: {warning}"),
        $"fingerprint {plan.Fingerprint}",
    ];

    private static IEnumerable<string> KeepRole(ImmutableArray<Topology.Member> members) =>
        members.IsEmpty ? [] : [PlanFormatter.KeepRole(members)];

    private static List<string> Rows(RebalancePlan plan)
    {
        var rows = plan.Moves.Select(move => (
            Ends: $"{move.From.Name} -> {move.To.Name}", Slots: Amounts.Count(move.Slots.Count, "slot"),
            Keys: Amounts.Count(move.Keys, "key"), Bytes: Amounts.Bytes(move.Bytes), Move: move)).ToList();
        var ends = rows.Max(row => row.Ends.Length);
        var slots = rows.Max(row => row.Slots.Length);
        var keys = rows.Max(row => row.Keys.Length);
        var bytes = rows.Max(row => row.Bytes.Length);
        return rows.ConvertAll(row => $"{row.Ends.PadRight(ends)}  {row.Slots.PadLeft(slots)}  "
            + $"{row.Keys.PadLeft(keys)}  {row.Bytes.PadLeft(bytes)}  "
            + $"{PlanFormatter.Ranges(row.Move.Slots, MaxRanges)}: {row.Move.Reason}");
    }
}

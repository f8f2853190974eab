using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as lines for a terminal or a log. Only the largest moves have a line of their own.</summary>
public static class PlanText
{
    private const int MaxRanges = 4;

    /// <summary>The lines, the most important first.</summary>
    /// <param name="result">The result of planning.</param>
    /// <param name="details">A clause that says where all moves can be seen, for a plan with many moves.</param>
    public static ImmutableArray<string> Lines(RebalanceResult result, string details = "") => result switch
    {
        RebalanceResult.Steps { Plan: var plan } => Lines(plan, details),
        RebalanceResult.Resume resume =>
        [
            "a stopped move left slots open; they are finished first, then the rest is planned",
            .. Excerpt.Lines(OpenSlots(resume)).Select(line => $"  {line}"),
            .. KeepRole(resume.KeepRole),
        ],
        RebalanceResult.NotReady wait => [$"no plan yet: {wait.Reason}"],
        RebalanceResult.Refused refused =>
        [
            "refused, nothing is changed",
            .. Excerpt.Merge(refused.Diagnostics).Select(refusal => $"  {refusal}"),
        ],
        RebalanceResult.Balanced balanced =>
            [PlanFormatter.Balanced, .. Fill(balanced.Fill), .. Warnings(balanced.Warnings)],
        _ => throw new InvalidOperationException($"bug in RedisInfra: {result.GetType().Name} has no words"),
    };

    private static ImmutableArray<string> Lines(RebalancePlan plan, string details) =>
    [
        PlanFormatter.Summary(plan) + PlanFormatter.Relief(plan),
        .. Rows(plan, details).Select(row => $"  {row}"),
        .. Fill(plan.Fill),
        .. Excerpt.Lines(plan.FunctionCopies.Select(PlanFormatter.Functions)),
        .. KeepRole(plan.KeepRole),
        .. Warnings(plan.Warnings),
    ];

    private static IEnumerable<string> Warnings(ImmutableArray<Diagnostic> warnings) =>
        Excerpt.Merge(warnings).Select(warning => $"warning: {warning}");

    /// <summary>A line for each shard; of many shards, only for the fullest. Nothing if there is no data.</summary>
    private static IEnumerable<string> Fill(ImmutableArray<ShardFill> fill)
    {
        if (fill.All(shard => shard.BytesBefore == 0))
            yield break;

        yield return $"fill before -> after ({PlanFormatter.FillLegend}):";
        var (shown, others) = Excerpt.Largest(fill, shard => Math.Max(shard.BytesBefore, shard.BytesAfter));
        var names = shown.Max(shard => shard.Master.Length);
        var before = shown.Max(shard => Before(shard).Length);
        var after = shown.Max(shard => After(shard).Length);
        foreach (var shard in shown)
        {
            yield return $"  {shard.Master.PadRight(names)}  {Before(shard).PadLeft(before)} -> "
                + $"{After(shard).PadLeft(after)}  {Amounts.Count(shard.SlotsBefore),6} -> "
                + Amounts.Count(shard.SlotsAfter, "slot");
        }

        if (others.Count > 0)
        {
            yield return $"  {Amounts.Count(others.Count, "other shard")} will hold "
                + $"{PlanFormatter.Estimate(others.Min(shard => shard.BytesAfter))} to "
                + PlanFormatter.Estimate(others.Max(shard => shard.BytesAfter));
        }

        static string Before(ShardFill shard) => PlanFormatter.Fill(shard.BytesBefore, shard.MaxBytes);
        static string After(ShardFill shard) => PlanFormatter.Fill(shard.BytesAfter, shard.MaxBytes);
    }

    private static IEnumerable<string> OpenSlots(RebalanceResult.Resume resume) => PlanFormatter.OpenSlots(resume.Items)
        .Select(open => $"slots {PlanFormatter.Ranges(open.Slots, MaxRanges)} {open.Text}");

    private static IEnumerable<string> KeepRole(ImmutableArray<Topology.Member> members) =>
        members.IsEmpty ? [] : [PlanFormatter.KeepRole(members)];

    private static List<string> Rows(RebalancePlan plan, string details)
    {
        var (shown, others) = Excerpt.Largest(plan.Moves, move => (move.Bytes, move.Keys, move.Slots.Count));
        var rows = shown.Select(move => Row.Sum(
            $"{move.From.Name} -> {move.To.Name}", [move],
            $"{PlanFormatter.Ranges(move.Slots, MaxRanges)}: {move.Reason}")).ToList();
        if (others.Count > 0)
            rows.Add(Row.Sum(Amounts.Count(others.Count, "other move"), others, details));

        var ends = rows.Max(row => row.Ends.Length);
        var slots = rows.Max(row => row.Slots.Length);
        var keys = rows.Max(row => row.Keys.Length);
        var bytes = rows.Max(row => row.Bytes.Length);
        return rows.ConvertAll(row => ($"{row.Ends.PadRight(ends)}  {row.Slots.PadLeft(slots)}  "
            + $"{row.Keys.PadLeft(keys)}  {row.Bytes.PadLeft(bytes)}  {row.Note}").TrimEnd());
    }

    private sealed record Row(string Ends, string Slots, string Keys, string Bytes, string Note)
    {
        public static Row Sum(string ends, IReadOnlyList<SlotMove> moves, string note) => new(
            ends,
            Amounts.Count(moves.Sum(move => move.Slots.Count), "slot"),
            Amounts.Count(moves.Sum(move => move.Keys), "key"),
            PlanFormatter.Estimate(moves.Sum(move => move.Bytes)),
            note);
    }
}

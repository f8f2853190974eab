using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Model.Shared.MarkdownText;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as Markdown, for a pull request.</summary>
public static class PlanMarkdown
{
    private const int MaxRanges = 8;

    /// <summary>The text, without the names of keys.</summary>
    /// <param name="result">The result of planning.</param>
    /// <param name="isGentle">Whether the moves will pause in between; used for the estimated time.</param>
    public static string Format(RebalanceResult result, bool isGentle = false) => string.Join('\n', result switch
    {
        RebalanceResult.Steps { Plan: var plan } => Lines(plan, MoveSpeed.For(plan.Method, isGentle)),
        RebalanceResult.Resume resume =>
        [
            "**A stopped move left slots open.** They are finished first, then the rest is planned.", "",
            .. PlanFormatter.OpenSlots(resume.Items).Select(open =>
                $"- slots {PlanFormatter.Ranges(open.Slots, MaxRanges)} {Escape(open.Text)}"),
        ],
        RebalanceResult.NotReady wait => [$"**No plan yet**: {Escape(wait.Reason)}"],
        RebalanceResult.Refused refused =>
            ["**Refused**, nothing is changed", "", .. refused.Diagnostics.Select(Item)],
        RebalanceResult.Balanced balanced =>
        [
            "**Balanced**: every shard owns its part, nothing needs to move",
            .. Fill(balanced.Fill),
            .. Paragraph([.. balanced.Warnings.Select(Warning)]),
        ],
        _ => throw new InvalidOperationException($"bug in RedisInfra: {result.GetType().Name} has no words"),
    }) + "\n";

    private static ImmutableArray<string> Lines(RebalancePlan plan, MoveSpeed speed) =>
    [
        $"**{Escape(PlanFormatter.Summary(plan, speed))}**", "",
        "| from | to | slots | ranges | keys | bytes | why |",
        "|---|---|--:|---|--:|--:|---|",
        .. plan.Moves.Select(Row),
        .. Fill(plan.Fill),
        .. Notes(plan),
        "", $"Fingerprint `{plan.Fingerprint}`",
    ];

    private static string Row(SlotMove move) =>
        $"| {Escape(move.From.Name)} | {Escape(move.To.Name)} | {Amounts.Count(move.Slots.Count)} "
            + $"| {PlanFormatter.Ranges(move.Slots, MaxRanges)} | {Amounts.Count(move.Keys)} "
            + $"| {Escape(PlanFormatter.Estimate(move.Bytes))} | {Escape(move.Reason)} |";

    private static IEnumerable<string> Notes(RebalancePlan plan)
    {
        var notes = plan.FunctionCopies.Select(copy => $"- {Escape(PlanFormatter.Functions(copy))}").ToList();
        if (!plan.KeepRole.IsEmpty)
            notes.Add($"- {Escape(PlanFormatter.KeepRole(plan.KeepRole))}");
        notes.AddRange(plan.Warnings.Select(Warning));
        return Paragraph(notes);
    }

    private static IEnumerable<string> Fill(ImmutableArray<ShardFill> fill)
    {
        if (fill.All(shard => shard.BytesBefore == 0))
            return [];
        return
        [
            "", "| shard | fill before | fill after | slots before | slots after |", "|---|--:|--:|--:|--:|",
            .. fill.Select(Row),
            "", Escape($"Fill: {PlanFormatter.FillLegend}."),
        ];
    }

    private static string Row(ShardFill shard) =>
        $"| {Escape(shard.Master)} | {Escape(PlanFormatter.Fill(shard.BytesBefore, shard.MaxBytes))} "
            + $"| {Escape(PlanFormatter.Fill(shard.BytesAfter, shard.MaxBytes))} "
            + $"| {Amounts.Count(shard.SlotsBefore)} | {Amounts.Count(shard.SlotsAfter)} |";

    private static IEnumerable<string> Paragraph(List<string> lines) => lines.Count == 0 ? lines : lines.Prepend("");

    private static string Warning(Diagnostic warning) => $"- warning: {Escape(warning.ToString())}";

    private static string Item(Diagnostic finding) => $"- {Escape(finding.ToString())}";
}

using System.Collections.Immutable;
using System.Text;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as Markdown, for a pull request.</summary>
public static class PlanMarkdown
{
    private const int MaxRanges = 8;
    private const string Special = "\\`*_<>|[]#~";

    /// <summary>The text. Names and keys are escaped, so that they can't become a link, a tag or a column.</summary>
    /// <param name="result">The result of planning.</param>
    /// <param name="isGentle">Whether the moves will pause in between; used for the estimated time.</param>
    public static string Format(RebalanceResult result, bool isGentle = false) => string.Join('\n', result switch
    {
        RebalanceResult.Steps { Plan: var plan } => Lines(plan, MoveSpeed.For(plan.Method, isGentle)),
        RebalanceResult.Resume resume =>
        [
            "**A stopped move left slots open.** They are finished first, then the rest is planned.", "",
            .. PlanFormatter.OpenSlots(resume.Items).Select(open =>
                $"- slots {PlanFormatter.Ranges(open.Slots, MaxRanges)} {Escaped(open.Text)}"),
        ],
        RebalanceResult.NotReady wait => [$"**No plan yet**: {Escaped(wait.Reason)}"],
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
        $"**{Escaped(PlanFormatter.Summary(plan, speed))}**", "",
        "| from | to | slots | ranges | keys | bytes | why |",
        "|---|---|--:|---|--:|--:|---|",
        .. plan.Moves.Select(Row),
        .. Fill(plan.Fill),
        .. Notes(plan),
        "", $"Fingerprint `{plan.Fingerprint}`",
    ];

    private static string Row(SlotMove move) =>
        $"| {Escaped(move.From.Name)} | {Escaped(move.To.Name)} | {Amounts.Count(move.Slots.Count)} "
            + $"| {PlanFormatter.Ranges(move.Slots, MaxRanges)} | {Amounts.Count(move.Keys)} "
            + $"| {Escaped(PlanFormatter.Estimate(move.Bytes))} | {Escaped(move.Reason)} |";

    private static IEnumerable<string> Notes(RebalancePlan plan)
    {
        var notes = plan.FunctionCopies.Select(copy => $"- {Escaped(PlanFormatter.Functions(copy))}").ToList();
        if (!plan.KeepRole.IsEmpty)
            notes.Add($"- {Escaped(PlanFormatter.KeepRole(plan.KeepRole))}");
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
            "", Escaped($"Fill: {PlanFormatter.FillLegend}."),
        ];
    }

    private static string Row(ShardFill shard) =>
        $"| {Escaped(shard.Master)} | {Escaped(PlanFormatter.Fill(shard.BytesBefore, shard.MaxBytes))} "
            + $"| {Escaped(PlanFormatter.Fill(shard.BytesAfter, shard.MaxBytes))} "
            + $"| {Amounts.Count(shard.SlotsBefore)} | {Amounts.Count(shard.SlotsAfter)} |";

    private static IEnumerable<string> Paragraph(List<string> lines) => lines.Count == 0 ? lines : lines.Prepend("");

    private static string Warning(Diagnostic warning) => $"- warning: {Escaped(warning.ToString())}";

    private static string Item(Diagnostic finding) => $"- {Escaped(finding.ToString())}";

    /// <summary>Escapes a text, so that it is shown as it is.</summary>
    private static string Escaped(string text)
    {
        var escaped = new StringBuilder();
        foreach (var character in text)
        {
            if (Special.Contains(character))
                escaped.Append('\\');
            escaped.Append(character);
        }
        return escaped.ToString();
    }
}

using System.Collections.Immutable;
using System.Text;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as Markdown, for a pull request.</summary>
public static class PlanMarkdown
{
    private const int MaxRanges = 8;
    private const string Special = "\\`*_<>|[]#";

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
        _ => ["**Balanced**: every shard owns its part, nothing needs to move"],
    }) + "\n";

    private static ImmutableArray<string> Lines(RebalancePlan plan, MoveSpeed speed) =>
    [
        $"**{PlanFormatter.Summary(plan, speed)}**", "",
        "| from | to | slots | ranges | keys | bytes | why |",
        "|---|---|--:|---|--:|--:|---|",
        .. plan.Moves.Select(Row),
        .. Notes(plan),
        "", $"Fingerprint `{plan.Fingerprint}`",
    ];

    private static string Row(SlotMove move) =>
        $"| {Escaped(move.From.Name)} | {Escaped(move.To.Name)} | {Amounts.Count(move.Slots.Count)} "
            + $"| {PlanFormatter.Ranges(move.Slots, MaxRanges)} | {Amounts.Count(move.Keys)} "
            + $"| {Amounts.Bytes(move.Bytes)} | {Escaped(move.Reason)} |";

    private static IEnumerable<string> Notes(RebalancePlan plan)
    {
        var notes = plan.FunctionCopies.Select(copy => $"- {Escaped(PlanFormatter.Functions(copy))}").ToList();
        if (!plan.KeepRole.IsEmpty)
            notes.Add($"- {Escaped(PlanFormatter.KeepRole(plan.KeepRole))}");
        notes.AddRange(plan.Warnings.Select(warning => $"- warning: {Escaped(warning.ToString())}"));
        return notes.Count == 0 ? notes : notes.Prepend("");
    }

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

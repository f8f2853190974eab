using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>A ring's plan as lines for a preview.</summary>
public static class RingPlanText
{
    private const string Same = "same: both rings place every key at the same server, nothing needs to move";

    /// <summary>The lines, the most important first.</summary>
    public static ImmutableArray<string> Lines(RingResult result) => result switch
    {
        RingResult.Steps { Plan: var plan } =>
            [Summary(plan), .. Rows(plan).Select(row => $"  {row}"), .. Warnings(plan.Warnings)],
        RingResult.Refused refused =>
            ["refused, nothing is changed", .. refused.Diagnostics.Select(refusal => $"  {refusal}")],
        _ => [Same, .. Warnings(((RingResult.Same)result).Warnings)],
    };

    private static string Summary(RingPlan plan) =>
        $"{Amounts.Count(plan.Keys)} of {Amounts.Count(plan.TotalKeys, "key")} "
        + $"({RingWarnings.Percent(plan.Share)} of all hashes) would move, "
        + $"about {Amounts.Bytes(plan.Bytes)}, in {Amounts.Count(plan.Moves.Length, "move")}";

    private static IEnumerable<string> Warnings(ImmutableArray<Diagnostic> warnings) =>
        warnings.Select(warning => $"warning: {warning}");

    private static List<string> Rows(RingPlan plan)
    {
        var rows = plan.Moves.Select(move => (Ends: $"{move.From.Name} -> {move.To.Name}",
            Share: RingWarnings.Percent(move.Share), Keys: Amounts.Count(move.Keys, "key"),
            Bytes: Amounts.Bytes(move.Bytes), move.Reason)).ToList();
        var ends = rows.Max(row => row.Ends.Length);
        var keys = rows.Max(row => row.Keys.Length);
        var bytes = rows.Max(row => row.Bytes.Length);
        return rows.ConvertAll(row => $"{row.Ends.PadRight(ends)}  {row.Share,6}  "
            + $"{row.Keys.PadLeft(keys)}  {row.Bytes.PadLeft(bytes)}  {row.Reason}");
    }
}

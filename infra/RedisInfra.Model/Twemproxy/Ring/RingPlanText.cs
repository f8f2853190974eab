using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>A ring's plan as lines for a preview: the totals, the largest moves, and the sum of the others.</summary>
public static class RingPlanText
{
    private const string Same = "same: both rings place every key at the same server, nothing needs to move";

    /// <summary>The lines, the most important first.</summary>
    public static ImmutableArray<string> Lines(RingPlan plan) => plan.Moves.IsEmpty
        ? [Same, .. Warnings(plan.Warnings)]
        : [Summary(plan), .. Rows(plan).Select(row => $"  {row}"), .. Warnings(plan.Warnings)];

    private static string Summary(RingPlan plan) =>
        $"{Amounts.Count(plan.Keys)} of {Amounts.Count(plan.TotalKeys, "key")} "
        + $"({RingWarnings.Percent(plan.Share)} of all hashes) would move, "
        + $"about {Amounts.Bytes(plan.Bytes)}, in {Amounts.Count(plan.Moves.Length, "move")}";

    private static IEnumerable<string> Warnings(ImmutableArray<Diagnostic> warnings) =>
        warnings.Select(warning => $"warning: {warning}");

    private static List<string> Rows(RingPlan plan)
    {
        var (shown, others) = Excerpt.Largest(plan.Moves, move => (move.Bytes, move.Keys, move.Share));
        var rows = shown.Select(move => Row.Sum($"{move.From.Name} -> {move.To.Name}", [move], move.Reason)).ToList();
        if (others.Count > 0)
            rows.Add(Row.Sum(Amounts.Count(others.Count, "other move"), others, reason: ""));

        var ends = rows.Max(row => row.Ends.Length);
        var share = rows.Max(row => row.Share.Length);
        var keys = rows.Max(row => row.Keys.Length);
        var bytes = rows.Max(row => row.Bytes.Length);
        var lines = rows.ConvertAll(row => ($"{row.Ends.PadRight(ends)}  {row.Share.PadLeft(share)}  "
            + $"{row.Keys.PadLeft(keys)}  {row.Bytes.PadLeft(bytes)}  {row.Reason}").TrimEnd());
        if (others.Count > 0)
            lines.Add(Shards(plan));
        return lines;
    }

    /// <summary>A few of many moves don't show how many shards take part, or how much one shard receives.</summary>
    private static string Shards(RingPlan plan)
    {
        var sources = plan.Moves.DistinctBy(move => move.From).Count();
        var receivers = plan.Moves.GroupBy(move => move.To.Name).ToList();
        var fullest = receivers.MaxBy(moves => (moves.Sum(move => move.Bytes), moves.Sum(move => move.Share)))!;
        var received = Row.Sum(fullest.Key, fullest.ToImmutableArray(), reason: "");
        return $"keys move from {Amounts.Count(sources, "shard")} to {Amounts.Count(receivers.Count, "shard")}; "
            + $"{fullest.Key} receives the most: {received.Keys}, {received.Bytes}";
    }

    private sealed record Row(string Ends, string Share, string Keys, string Bytes, string Reason)
    {
        public static Row Sum(string ends, IReadOnlyList<RingMove> moves, string reason) => new(
            ends,
            RingWarnings.Percent(moves.Sum(move => move.Share)),
            Amounts.Count(moves.Sum(move => move.Keys), "key"),
            Amounts.Bytes(moves.Sum(move => move.Bytes)),
            reason);
    }
}

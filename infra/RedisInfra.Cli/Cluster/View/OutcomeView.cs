using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.View;

/// <summary>Shows the result of a move.</summary>
internal static class OutcomeView
{
    public static void Show(CommandOutput output, RebalanceOutcome outcome)
    {
        var totals = outcome.Totals;
        var rate = outcome.Elapsed > TimeSpan.Zero ? (long)(totals.Keys / outcome.Elapsed.TotalSeconds) : 0;
        var amount = PlanFormatter.Amount(totals.Slots, totals.Keys, totals.Bytes);
        output.Report($"balanced: {amount}, moved in {Amounts.Time(outcome.Elapsed)} ({Amounts.Count(rate)} keys/s)"
            + (outcome.Resumed > 0 ? $"; finished {outcome.Resumed} open slot(s) of an earlier move first" : ""));
    }

    public static object Document(RebalanceOutcome outcome) => new
    {
        outcome.Totals.Slots,
        outcome.Totals.Keys,
        outcome.Totals.Bytes,
        outcome.Resumed,
        Seconds = Math.Round(outcome.Elapsed.TotalSeconds, 3),
        Moves = outcome.Moves.Select(MoveItem.Create),
        Fingerprint = ClusterFingerprint.Compute(outcome.Observed),
    };
}

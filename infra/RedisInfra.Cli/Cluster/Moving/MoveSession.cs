using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>The common part of the commands that plan and move slots.</summary>
internal static class MoveSession
{
    public const string AllMoves = "redisinfra cluster plan --json lists all moves";

    /// <summary>Shows the plan, asks for a confirmation, moves the slots, and shows the result.</summary>
    public static async Task<int> RunAsync(
        ClusterSession session, RebalanceRequest request, MoveSettings settings, CommandOutput output,
        CancellationToken cancellationToken)
    {
        var options = settings.For(session.Cluster.Observed);
        var rebalancer = new Rebalancer(session.Nodes, request with { Balance = settings.Balance }, options);
        var plan = await PlanAsync(rebalancer, output, cancellationToken);
        output.Show(PlanText.Lines(plan, options.Gentle, AllMoves));
        if (plan is RebalanceResult.Balanced || output.IsDryRun)
        {
            output.Write(new { Plan = PlanDocument.From(plan, options.Gentle), Outcome = (object?)null });
            return ExitCodes.Done;
        }

        await output.RequireYesAsync("Move these slots?", cancellationToken);

        // Only the plan that was shown may run: a cluster that has changed since is refused.
        options = options with
        {
            ExpectedFingerprint = options.ExpectedFingerprint ?? (plan as RebalanceResult.Steps)?.Plan.Fingerprint,
        };
        var outcome = await new ProgressDisplay(output, TimeProvider.System).RunAsync(
            options, shown => rebalancer.With(shown, plan.FindTarget()).RunAsync(cancellationToken));
        Show(output, outcome);
        output.Write(new { Plan = PlanDocument.From(plan, options.Gentle), Outcome = Document(outcome) });
        return ExitCodes.Done;
    }

    /// <inheritdoc cref="SettledPlan"/>
    /// <exception cref="DiagnosticException">The move is refused.</exception>
    public static Task<RebalanceResult> PlanAsync(
        Rebalancer rebalancer, CommandOutput output, CancellationToken cancellationToken) =>
        SettledPlan.MakeAsync(rebalancer.PlanAsync, ReasonToWait, output, cancellationToken);

    private static string? ReasonToWait(RebalanceResult plan) => plan switch
    {
        RebalanceResult.Refused refused => throw new DiagnosticException(refused.Diagnostics),
        RebalanceResult.NotReady notReady => notReady.Reason,
        _ => null,
    };

    private static void Show(CommandOutput output, RebalanceOutcome outcome)
    {
        var totals = outcome.Totals;
        var rate = outcome.Elapsed > TimeSpan.Zero ? (long)(totals.Keys / outcome.Elapsed.TotalSeconds) : 0;
        var amount = PlanFormatter.Amount(totals.Slots, totals.Keys, totals.Bytes);
        output.Report($"balanced: {amount}, moved in {Amounts.Time(outcome.Elapsed)} ({Amounts.Count(rate)} keys/s)"
            + (outcome.Resumed > 0 ? $"; finished {outcome.Resumed} open slot(s) of an earlier move first" : ""));
    }

    private static object Document(RebalanceOutcome outcome) => new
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

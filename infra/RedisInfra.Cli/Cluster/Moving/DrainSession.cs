using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>
/// Removes members: shows the plan, asks for a confirmation, carries the plan out, and shows the result.
/// </summary>
internal static class DrainSession
{
    public static async Task<int> RunAsync(
        ClusterSession session, RemovalRequest request, MoveSettings settings, CommandOutput output,
        CancellationToken cancellationToken)
    {
        request = request with { Balance = settings.Balance };
        var options = new DrainOptions
        {
            Moves = settings.For(session.Cluster.Observed),
            Report = output.Report,
            StepDone = step => output.Report($"done: {DrainFormatter.Step(step)}"),
        };
        var drainer = new ClusterDrainer(session.Nodes, request, options);
        var plan = await SettledPlan.MakeAsync(drainer.PlanAsync, ReasonToWait, output, cancellationToken);
        output.Show(DrainFormatter.Lines(plan, request));
        if (plan.Removal is RemovalResult.Gone || output.IsDryRun)
        {
            output.Write(new { Plan = Document(plan, request), Outcome = (object?)null });
            return ExitCodes.Done;
        }

        await output.RequireYesAsync("Remove these members?", cancellationToken);

        // Only the plan that was shown may run: a cluster that has changed since is refused.
        options = options with { ExpectedFingerprint = options.Moves.ExpectedFingerprint ?? plan.Fingerprint };
        request = request with { Target = plan.Moves.FindTarget() };
        var outcome = await new ProgressDisplay(output, TimeProvider.System).RunAsync(
            options.Moves, moves => new ClusterDrainer(session.Nodes, request, options with { Moves = moves })
                .RunAsync(cancellationToken));
        Show(output, outcome);
        output.Write(new { Plan = Document(plan, request), Outcome = Document(outcome) });
        return ExitCodes.Done;
    }

    private static string? ReasonToWait(DrainPlan plan)
    {
        if (!plan.Refusals.IsEmpty)
            throw new DiagnosticException(plan.Refusals);
        return (plan.Removal as RemovalResult.NotReady)?.Reason;
    }

    private static void Show(CommandOutput output, DrainOutcome outcome)
    {
        var totals = outcome.Totals;
        var amount = PlanFormatter.Amount(totals.Slots, totals.Keys, totals.Bytes);
        var steps = DrainFormatter.Summary(outcome.Done);
        output.Report($"left in {Amounts.Time(outcome.Elapsed)}: {amount} moved, {steps}");
        foreach (var member in outcome.Unreached)
        {
            output.Report($"{member.Name} doesn't answer. Don't start it in this network again as it is, because its "
                + $"disk still has the old node. {DestructiveAdvice.ResetMember(member.Name, Evidence.None)}");
        }
    }

    private static object Document(DrainPlan plan, RemovalRequest request) => new
    {
        Leaving = request.Leaving.Select(member => member.Name),
        Steps = plan.Removal is RemovalResult.Steps steps ? steps.Items.Select(DrainFormatter.Step) : [],
        plan.Fingerprint,
        Moves = PlanDocument.From(plan.Moves),
    };

    private static object Document(DrainOutcome outcome) => new
    {
        outcome.Totals.Slots,
        outcome.Totals.Keys,
        outcome.Totals.Bytes,
        Seconds = Math.Round(outcome.Elapsed.TotalSeconds, 3),
        Steps = outcome.Done.Select(DrainFormatter.Step),
        Unreached = outcome.Unreached.Select(member => member.Name),
        Moves = outcome.Moves.Select(MoveItem.Create),
    };
}

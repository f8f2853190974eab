using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Cluster.View;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Redis.Diagnostics;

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
            Moves = settings.Move with { Method = MoveSession.Method(settings.Method, session) },
            Report = output.Report,
            StepDone = step => output.Report($"done: {DrainFormatter.Step(step)}"),
        };
        var plan = await PlanAsync(new ClusterDrainer(session.Nodes, request, options), output, cancellationToken);
        DrainView.Show(output, plan, request);
        if (plan.Removal is RemovalResult.Gone || settings.IsDryRun)
        {
            output.Write(new { Plan = DrainView.Document(plan, request), Outcome = (object?)null });
            return ExitCodes.Done;
        }

        if (!settings.Yes && !await output.ConfirmAsync("Remove these members?", cancellationToken))
        {
            output.Report("nothing was changed");
            return ExitCodes.Failed;
        }

        // Only the plan that was shown may run: a cluster that has changed since is refused.
        options = options with { ExpectedFingerprint = options.Moves.ExpectedFingerprint ?? plan.Fingerprint };
        request = request with { Target = plan.Moves.FindTarget() };
        var outcome = await new ProgressDisplay(output, TimeProvider.System).RunAsync(
            options.Moves, moves => new ClusterDrainer(session.Nodes, request, options with { Moves = moves })
                .RunAsync(cancellationToken));
        DrainView.Show(output, outcome);
        output.Write(new { Plan = DrainView.Document(plan, request), Outcome = DrainView.Document(outcome) });
        return ExitCodes.Done;
    }

    /// <inheritdoc cref="SettledPlan"/>
    /// <exception cref="DiagnosticException">The drain is refused.</exception>
    private static Task<DrainPlan> PlanAsync(
        ClusterDrainer drainer, CommandOutput output, CancellationToken cancellationToken) =>
        SettledPlan.MakeAsync(drainer.PlanAsync, ReasonToWait, output, cancellationToken);

    private static string? ReasonToWait(DrainPlan plan)
    {
        if (!plan.Refusals.IsEmpty)
            throw new DiagnosticException(plan.Refusals);
        return (plan.Removal as RemovalResult.NotReady)?.Reason;
    }
}

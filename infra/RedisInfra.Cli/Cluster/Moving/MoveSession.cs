using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Cluster.View;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>The common part of the commands that plan and move slots.</summary>
internal static class MoveSession
{
    /// <summary>Shows the plan, asks for a confirmation, moves the slots, and shows the result.</summary>
    public static async Task<int> RunAsync(
        ClusterSession session, RebalanceRequest request, MoveSettings settings, CommandOutput output,
        CancellationToken cancellationToken)
    {
        var options = settings.Move with { Method = Method(settings.Method, session) };
        var rebalancer = new Rebalancer(session.Nodes, request with { Balance = settings.Balance }, options);
        var plan = await PlanAsync(rebalancer, output, cancellationToken);
        PlanView.Show(output, plan, options.Gentle);
        if (plan is RebalanceResult.Balanced || settings.IsDryRun)
        {
            output.Write(new { Plan = PlanView.Document(plan, options.Gentle), Outcome = (object?)null });
            return ExitCodes.Done;
        }

        if (!settings.Yes && !await output.ConfirmAsync("Move these slots?", cancellationToken))
        {
            output.Report("nothing was changed");
            return ExitCodes.Failed;
        }

        // Only the plan that was shown may run: a cluster that has changed since is refused.
        options = options with
        {
            ExpectedFingerprint = options.ExpectedFingerprint ?? (plan as RebalanceResult.Steps)?.Plan.Fingerprint,
        };
        var outcome = await new ProgressDisplay(output, TimeProvider.System).RunAsync(
            options, shown => rebalancer.With(shown, plan.FindTarget()).RunAsync(cancellationToken));
        OutcomeView.Show(output, outcome);
        output.Write(new { Plan = PlanView.Document(plan, options.Gentle), Outcome = OutcomeView.Document(outcome) });
        return ExitCodes.Done;
    }

    /// <summary>The requested method; null leaves the choice to the plan.</summary>
    /// <exception cref="DiagnosticException">The servers don't support the requested method.</exception>
    public static MigrationMethod? Method(MethodChoice choice, ClusterSession session)
    {
        if (choice != MethodChoice.Atomic)
            return choice == MethodChoice.Windows ? MigrationMethod.Windows : null;

        var methods = session.Cluster.Observed.Live.Select(view => view.Method).Distinct().ToList();
        if (methods is [MigrationMethod.RedisImport or MigrationMethod.ValkeyMigrateSlots])
            return methods[0];

        throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
            "--method", "The members don't all support the same atomic method.",
            cause: "Redis has one from 8.4 on, and Valkey has another from 9 on.",
            remedy: "Use auto, or upgrade the members."));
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
}

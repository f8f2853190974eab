using System.CommandLine;
using RedisInfra.Admin.Cluster.Repair;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Repairing;

/// <summary><c>redisinfra cluster repair</c>: exit code 1 when a problem is left.</summary>
internal static class RepairCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions();
        var command = new Command("repair", "Make the repairs that can't lose a key: reconnect members with CLUSTER "
            + "MEET, finish or close slots that an interrupted migration left open, and give masters replicas. Other "
            + "problems are reported with the reason, and then the exit code is 1.")
        {
            CommonOptions.DryRun, CommonOptions.Yes, CommonOptions.Json,
        };
        target.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, cluster.Timeout,
                (output, cancellationToken) => RepairAsync(cluster, output, cancellationToken), cancellationToken);
        });
        return command;
    }

    private static async Task<int> RepairAsync(
        ClusterTarget target, CommandOutput output, CancellationToken cancellationToken)
    {
        await using var session = await ClusterSession.OpenAsync(target, cancellationToken);
        var repairer = new ClusterRepairer(
            session.Nodes, cancellationToken => ClusterSession.FindAsync(target, cancellationToken), output.Report);
        var plan = await repairer.PlanAsync(cancellationToken);
        output.Show(RepairFormatter.Lines(plan));

        // A plan that only waits for a problem to disappear by itself isn't idle: the repairer runs, and watches the
        // problem.
        var isIdle = plan.Steps.IsEmpty && plan.Waiting is null;
        if (isIdle || output.IsDryRun)
        {
            output.Write(new { Plan = Document(plan), Outcome = (object?)null });
            var wouldRepair = output.IsDryRun && !plan.Steps.IsEmpty;
            return plan.IsSound || wouldRepair ? ExitCodes.Done : ExitCodes.Failed;
        }

        if (!plan.Steps.IsEmpty)
            await output.RequireYesAsync("Repair this?", cancellationToken);

        var outcome = await repairer.RunAsync(cancellationToken);
        var errors = outcome.Left.Count(problem => problem.Severity == Severity.Error);
        var verdict = errors == 0 ? "the cluster is ok" : $"{errors} left";
        output.Show([.. RepairFormatter.Left(outcome.Left), $"{outcome.Done.Length} step(s) done, {verdict}"]);
        output.Write(new { Plan = Document(plan), Outcome = Document(outcome) });
        return outcome.IsSound ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static object Document(RepairPlan plan) => new
    {
        Steps = plan.Steps.Select(RepairFormatter.Step),
        Left = plan.UnrepairedProblems.Select(FindingItem.From),
        plan.Waiting,
    };

    private static object Document(RepairOutcome outcome) => new
    {
        Done = outcome.Done.Select(RepairFormatter.Step),
        Left = outcome.Left.Select(FindingItem.From),
        outcome.IsSound,
        Seconds = Math.Round(outcome.Elapsed.TotalSeconds, 3),
    };
}

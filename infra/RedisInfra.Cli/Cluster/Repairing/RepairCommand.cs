using System.CommandLine;
using RedisInfra.Admin.Cluster.Repair;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Repairing;

/// <summary><c>redisinfra cluster repair</c>: exit code 1 when a problem is left.</summary>
internal static class RepairCommand
{
    public static Command Create(IAnsiConsole console, Func<string, string?> variable)
    {
        var target = new TargetOptions(variable);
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
            var settings = (parsed.GetValue(CommonOptions.DryRun), parsed.GetValue(CommonOptions.Yes));
            return CommandRun.RunAsync(console, parsed, parsed.GetValue(CommonOptions.Json), cluster.Timeout,
                (output, cancellationToken) => RepairAsync(cluster, settings, output, cancellationToken),
                cancellationToken);
        });
        return command;
    }

    private static async Task<int> RepairAsync(
        ClusterTarget target, (bool IsDryRun, bool Yes) settings, CommandOutput output,
        CancellationToken cancellationToken)
    {
        await using var session = await ClusterSession.OpenAsync(target, cancellationToken);
        var repairer = new ClusterRepairer(
            session.Nodes, cancellationToken => ClusterSession.FindAsync(target, cancellationToken), output.Report);
        var plan = await repairer.PlanAsync(cancellationToken);
        if (!output.IsJson)
        {
            foreach (var line in RepairFormatter.Lines(plan))
                output.Report(line);
        }

        // A plan that only waits for a problem to disappear by itself isn't idle: the repairer runs, and watches the
        // problem.
        var isIdle = plan.Steps.IsEmpty && plan.Waiting is null;
        if (isIdle || settings.IsDryRun)
        {
            output.Write(new { Plan = Document(plan), Outcome = (object?)null });
            var wouldRepair = settings.IsDryRun && !plan.Steps.IsEmpty;
            return plan.IsSound || wouldRepair ? ExitCodes.Done : ExitCodes.Failed;
        }

        var needsConfirmation = !plan.Steps.IsEmpty && !settings.Yes;
        if (needsConfirmation && !await output.ConfirmAsync("Repair this?", cancellationToken))
        {
            output.Report("nothing was changed");
            return ExitCodes.Failed;
        }

        var outcome = await repairer.RunAsync(cancellationToken);
        if (!output.IsJson)
            Show(output, outcome);

        output.Write(new { Plan = Document(plan), Outcome = Document(outcome) });
        return outcome.IsSound ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static void Show(CommandOutput output, RepairOutcome outcome)
    {
        foreach (var line in RepairFormatter.Left(outcome.Left))
            output.Report(line);

        var errors = outcome.Left.Count(problem => problem.Severity == Severity.Error);
        output.Report($"{outcome.Done.Length} step(s) done, " + (errors == 0 ? "the cluster is ok" : $"{errors} left"));
    }

    private static object Document(RepairPlan plan) => new
    {
        Steps = plan.Steps.Select(RepairFormatter.Step),
        Left = JsonText.ToDocuments(plan.UnrepairedProblems),
        plan.Waiting,
    };

    private static object Document(RepairOutcome outcome) => new
    {
        Done = outcome.Done.Select(RepairFormatter.Step),
        Left = JsonText.ToDocuments(outcome.Left),
        outcome.IsSound,
        Seconds = Math.Round(outcome.Elapsed.TotalSeconds, 3),
    };
}

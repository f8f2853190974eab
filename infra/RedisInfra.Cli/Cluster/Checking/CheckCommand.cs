using System.CommandLine;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary><c>redisinfra cluster check</c>: exit code 1 when the cluster isn't ok.</summary>
internal static class CheckCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions();
        var command = new Command("check", "Check that all members agree, and check slots, open slots, replication "
            + "links, replicas and balance. The exit code is 1 if something is wrong.")
        {
            CommonOptions.Json,
        };
        target.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, cluster.Timeout,
                (output, cancellationToken) => CheckAsync(cluster, output, cancellationToken), cancellationToken);
        });
        return command;
    }

    private static async Task<int> CheckAsync(
        ClusterTarget target, CommandOutput output, CancellationToken cancellationToken)
    {
        await using var session = await ClusterSession.OpenAsync(target, cancellationToken);
        var cluster = session.Cluster;
        var status = await ClusterStatusReader.DescribeAsync(
            cluster.Name, session.Nodes, cluster.Observed, cancellationToken);
        // The status already has the problems that members reported about each other. Only the problems that kept
        // members from reporting are added.
        var problems = cluster.Problems
            .Where(problem => problem.Is(CommandLineErrors.DifferentClusters)
                || problem.Is(CommandLineErrors.MembersDisagree))
            .ToList();
        problems.AddRange(await StrandedKeys.FindAsync(
            session.Nodes, cluster.Name, cluster.Observed, cluster.Members, cancellationToken));
        var ok = status.Ok && cluster.Problems.Concat(problems).All(problem => problem.Severity != Severity.Error);
        status = status with { Ok = ok, Findings = [.. status.Findings, .. problems.Select(problem => $"{problem}")] };
        var notes = BalanceCheck.Notes(cluster);
        var fingerprint = ClusterFingerprint.Compute(cluster.Observed);
        if (!output.IsJson)
            Show(output.Console, status);
        output.Show([.. notes.Select(note => $"  note: {note}"), $"fingerprint {fingerprint}"]);

        output.Write(new
        {
            status.Name,
            status.Ok,
            status.SlotsAssigned,
            Members = status.Members.Select(row => row.ToDictionary(cell => cell.Key, cell => cell.Value)),
            status.Findings,
            Notes = notes,
            Fingerprint = fingerprint,
        });
        return ok ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static void Show(IAnsiConsole console, ClusterStatus cluster)
    {
        var health = StatusCell.Colored(cluster.Ok ? "ok" : "not ok");
        var title = $"{Markup.Escape(cluster.Name)}: {health}, {cluster.SlotsAssigned} of 16384 slots";
        console.Write(StatusCell.ToTable(title, cluster.Members));
        foreach (var finding in Excerpt.Lines(cluster.Findings))
            console.WriteLine($"  {finding}");
        if (cluster.Findings.Length > Excerpt.MaxRows)
            console.WriteLine("  redisinfra cluster check --json lists all findings");
    }
}

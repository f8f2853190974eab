using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Cluster.View;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Topology;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary><c>redisinfra cluster plan</c>.</summary>
internal static class PlanCommand
{
    public static Command Create(IAnsiConsole console, Func<string, string?> variable)
    {
        var target = new TargetOptions(variable);
        var weights = new WeightOption();
        var balance = new BalanceOption();
        var leaving = new AddressList(
            "--leaving", "The shards to drain: a member of each, by address or by the first digits of the id.");
        var markdown = new Option<bool>("--markdown") { Description = "Write Markdown, for a pull request." };
        var command = new Command(
            "plan", "Show which slots would move where, with how many keys and bytes. Changes nothing.")
        {
            weights.Option, balance.Option, leaving.Option, CommonOptions.Json, markdown,
        };
        target.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            var shares = weights.Read(parsed, findings);
            var even = balance.Read(parsed, findings);
            if (parsed.GetValue(CommonOptions.Json) && parsed.GetValue(markdown))
            {
                findings.Mismatch("--markdown", "--json is set, too.", "Remove one of the two options.");
            }

            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, parsed.GetValue(CommonOptions.Json), cluster.Timeout,
                (output, cancellationToken) => PlanAsync(
                    cluster, shares, even, leaving.Texts(parsed), parsed.GetValue(markdown), output, cancellationToken),
                cancellationToken);
        });
        return command;
    }

    private static async Task<int> PlanAsync(
        ClusterTarget target, ImmutableArray<(string Node, int Weight)> weights, SlotBalance balance,
        ImmutableArray<string> leaving, bool isMarkdown, CommandOutput output, CancellationToken cancellationToken)
    {
        await using var session = await ClusterSession.OpenWholeAsync(target, output.Report, cancellationToken);
        var findings = new Findings();
        var request = ShardChoice.Request(session.Cluster, weights, leaving, findings);
        findings.ThrowIfAny();
        var rebalancer = new Rebalancer(session.Nodes, request! with { Balance = balance });
        var result = await MoveSession.PlanAsync(rebalancer, output, cancellationToken);
        if (isMarkdown)
        {
            output.Console.WriteLine(PlanMarkdown.Format(result));
            return ExitCodes.Done;
        }

        PlanView.Show(output, result);
        output.Write(PlanView.Document(result));
        return ExitCodes.Done;
    }
}

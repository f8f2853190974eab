using System.CommandLine;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary><c>redisinfra cluster plan</c>.</summary>
internal static class PlanCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions();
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
                findings.Invalid("--markdown", "--json is set, too.", "Remove one of the two options.");

            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, cluster.Timeout, RunAsync, cancellationToken);

            async Task<int> RunAsync(CommandOutput output, CancellationToken cancellationToken)
            {
                await using var session = await ClusterSession.OpenWholeAsync(cluster, output, cancellationToken);
                var request = ShardChoice.Request(session.Cluster, shares, leaving.Texts(parsed));
                var rebalancer = new Rebalancer(session.Nodes, request with { Balance = even });
                var plan = await MoveSession.PlanAsync(rebalancer, output, cancellationToken);
                output.Show(parsed.GetValue(markdown)
                    ? [PlanMarkdown.Format(plan)]
                    : PlanText.Lines(plan, details: MoveSession.AllMoves));
                if (plan is RebalanceResult.Steps steps && !parsed.GetValue(markdown))
                    output.Show([$"fingerprint {steps.Plan.Fingerprint}"]);
                output.Write(PlanDocument.From(plan));
                return ExitCodes.Done;
            }
        });
        return command;
    }
}

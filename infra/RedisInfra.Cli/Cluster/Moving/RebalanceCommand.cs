using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary><c>redisinfra cluster rebalance</c>.</summary>
internal static class RebalanceCommand
{
    public static Command Create(IAnsiConsole console, Func<string, string?> variable)
    {
        var target = new TargetOptions(variable);
        var weights = new WeightOption();
        var flags = new MoveFlags();
        var command = new Command("rebalance", "Move slots until every master owns its share. Clients are served "
            + "meanwhile. After an interruption, run it again to continue. The key p (or SIGUSR1) pauses it.")
        {
            weights.Option,
        };
        target.AddTo(command);
        flags.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            var shares = weights.Read(parsed, findings);
            var settings = flags.Read(parsed, cluster.Timeout, findings);
            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, settings.IsJson, null,
                (output, cancellationToken) => RunAsync(cluster, shares, settings, output, cancellationToken),
                cancellationToken);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        ClusterTarget target, ImmutableArray<(string Node, int Weight)> weights, MoveSettings settings,
        CommandOutput output, CancellationToken cancellationToken)
    {
        await using var session = await ClusterSession.OpenWholeAsync(target, output.Report, cancellationToken);
        var findings = new Findings();
        var request = ShardChoice.Request(session.Cluster, weights, [], findings);
        findings.ThrowIfAny();
        return await MoveSession.RunAsync(session, request!, settings, output, cancellationToken);
    }
}

using System.CommandLine;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Options;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary><c>redisinfra cluster rebalance</c>.</summary>
internal static class RebalanceCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions();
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
            return CommandRun.RunAsync(console, parsed, timeout: null, RunAsync, cancellationToken);

            async Task<int> RunAsync(CommandOutput output, CancellationToken cancellationToken)
            {
                await using var session = await ClusterSession.OpenWholeAsync(cluster, output, cancellationToken);
                var request = ShardChoice.Request(session.Cluster, shares, leaving: []);
                return await MoveSession.RunAsync(session, request, settings, output, cancellationToken);
            }
        });
        return command;
    }
}

using System.CommandLine;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Options;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary><c>redisinfra cluster drain</c>.</summary>
internal static class DrainCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var target = new TargetOptions();
        var leaving = new AddressList("--leaving", "The members to remove, by address or by the first digits of the "
            + "id. A master is removed together with its replicas.");
        var keep = new Option<bool>("--keep")
        {
            Description = "Only move the slots away from the shards of these members, and keep them in the cluster.",
        };
        var flags = new MoveFlags();
        var command = new Command("drain", "Move all slots away from members, make the others forget them, "
            + "and reset them. After an interruption, run it again to continue.")
        {
            leaving.Option, keep,
        };
        target.AddTo(command);
        flags.AddTo(command);
        command.SetAction((parsed, cancellationToken) =>
        {
            var findings = new Findings();
            var cluster = target.Read(parsed, findings);
            var settings = flags.Read(parsed, cluster.Timeout, findings);
            var names = leaving.Texts(parsed);
            if (names.IsEmpty)
                findings.Invalid("--leaving", "No member is named.", "Give host:port of the members that leave.");

            findings.ThrowIfAny();
            return CommandRun.RunAsync(console, parsed, timeout: null, RunAsync, cancellationToken);

            async Task<int> RunAsync(CommandOutput output, CancellationToken cancellationToken)
            {
                await using var session = await ClusterSession.OpenWholeAsync(cluster, output, cancellationToken);
                if (parsed.GetValue(keep))
                {
                    var moves = ShardChoice.Request(session.Cluster, weights: [], names);
                    return await MoveSession.RunAsync(session, moves, settings, output, cancellationToken);
                }

                var removal = await LeavingChoice.RequestAsync(session, names, cancellationToken);
                return await DrainSession.RunAsync(session, removal, settings, output, cancellationToken);
            }
        });
        return command;
    }
}

using System.CommandLine;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary><c>redisinfra failover NAME --lost</c>.</summary>
internal sealed class FailoverCommand(IAnsiConsole console)
{
    private readonly DeploymentOptions _deployment = new(console);

    private readonly Option<bool> _lost = new("--lost")
    {
        Description = "Required: the masters are given up, with the writes that their replicas lack.",
    };

    public Command Create()
    {
        var command = new Command("failover", "Promote replicas in place of masters that are lost.")
        {
            _deployment.Name, _lost, Approval.NodeIsOff, CommonOptions.Yes, CommonOptions.Stack,
            NamespaceOptions.Namespace, NamespaceOptions.Context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        // In Redis, FAILOVER is the name of a switchover. Nobody who means that should get this command by mistake.
        if (!parsed.GetValue(_lost))
        {
            throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
                "--lost", "This command gives masters up, with the writes that their replicas lack.",
                remedy: "To replace a master that works, use `redisinfra switchover`. Otherwise add --lost."));
        }

        var approval = new Approval(console, parsed);
        return _deployment.RunAsync(
            parsed, live => new FailoverRun(console, live, approval).RunAsync(cancellationToken), cancellationToken);
    }
}

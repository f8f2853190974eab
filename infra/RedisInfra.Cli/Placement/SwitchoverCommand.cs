using System.CommandLine;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary><c>redisinfra switchover NAME [POD]</c>.</summary>
internal sealed class SwitchoverCommand(IAnsiConsole console)
{
    private readonly DeploymentOptions _deployment = new(console);

    private readonly Argument<string?> _pod = new("pod")
    {
        Description = "The replica to promote, or the master to replace. Default: the master of a Sentinel set.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    public Command Create()
    {
        var command = new Command("switchover", "Make a replica the master, without losing a write.")
        {
            _deployment.Name, _pod, CommonOptions.Yes, CommonOptions.Stack, NamespaceOptions.Namespace,
            NamespaceOptions.Context,
        };
        command.SetAction((parsed, cancellationToken) => _deployment.RunAsync(parsed, async deployment =>
        {
            var run = new SwitchoverRun(console, deployment, new Approval(console, parsed));
            await run.RunAsync(parsed.GetValue(_pod), cancellationToken);
            return true;
        }, cancellationToken));
        return command;
    }
}

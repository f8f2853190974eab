using System.CommandLine;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Placement;
using Spectre.Console;

namespace RedisInfra.Cli.Rollout;

/// <summary><c>redisinfra restart NAME [POD...]</c>.</summary>
internal sealed class RestartCommand(IAnsiConsole console)
{
    private readonly DeploymentOptions _deployment = new(console);

    private readonly Argument<string[]> _pods = new("pod")
    {
        Description = "The pods to restart. Default: all servers and Sentinels.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    public Command Create()
    {
        var command = new Command("restart", "Restart pods one after another, without losing a key.")
        {
            _deployment.Name, _pods, CommonOptions.Yes, CommonOptions.Stack, NamespaceOptions.Namespace,
            NamespaceOptions.Context,
        };
        command.SetAction((parsed, cancellationToken) => _deployment.RunAsync(parsed, async deployment =>
        {
            var restarter = await PodRestarter.OpenAsync(deployment.Settings, cancellationToken);
            var run = new RestartRun(console, deployment, restarter, new Approval(console, parsed));
            await run.RunAsync(parsed.GetValue(_pods) ?? [], cancellationToken);
            return true;
        }, cancellationToken));
        return command;
    }
}

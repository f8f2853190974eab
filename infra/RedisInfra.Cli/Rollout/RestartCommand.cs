using System.CommandLine;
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

    private readonly Option<bool> _yes = Approval.CreateYesOption();

    public Command Create()
    {
        var command = new Command("restart", "Restart pods one after another, without losing a key.")
        {
            _deployment.Name, _pods, _yes, _deployment.Stack,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var approval = new Approval(console, parsed.GetValue(_yes), nodesOff: []);
        return _deployment.RunAsync(parsed, RestartAsync, cancellationToken);

        async Task RestartAsync(LiveDeployment deployment)
        {
            var restarter = await PodRestarter.OpenAsync(deployment.Settings, cancellationToken);
            var run = new RestartRun(console, deployment, restarter, approval);
            await run.RunAsync(parsed.GetValue(_pods) ?? [], cancellationToken);
        }
    }
}

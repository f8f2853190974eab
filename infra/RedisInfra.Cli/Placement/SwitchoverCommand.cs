using System.CommandLine;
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

    private readonly Option<bool> _yes = Approval.CreateYesOption();

    public Command Create()
    {
        var command = new Command("switchover", "Make a replica the master, without losing a write.")
        {
            _deployment.Name, _pod, _yes, _deployment.Stack,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var approval = new Approval(console, parsed.GetValue(_yes), nodesOff: []);
        return _deployment.RunAsync(parsed, SwitchOverAsync, cancellationToken);

        Task SwitchOverAsync(LiveDeployment deployment) =>
            new SwitchoverRun(console, deployment, approval).RunAsync(parsed.GetValue(_pod), cancellationToken);
    }
}

using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary><c>redisinfra failover NAME [POD]</c> and <c>redisinfra failover NAME --lost</c>.</summary>
internal sealed class FailoverCommand(IAnsiConsole console)
{
    private readonly Argument<string> _name = new("name") { Description = "The deployment." };

    private readonly Argument<string?> _pod = new("pod")
    {
        Description = "The replica to promote, or the master to relieve. Default: the master of a Sentinel set.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _lost = new("--lost")
    {
        Description = "Replace the masters whose machines are off, without a majority. Their last writes may be lost.",
    };

    private readonly Option<string?> _stack =
        new("--stack", "-s") { Description = "The stack. Default: the selected one." };

    private readonly Option<string[]> _nodeIsOff = Approval.CreateNodeIsOffOption();
    private readonly Option<bool> _yes = Approval.CreateYesOption();

    public Command Create()
    {
        var command = new Command("failover", "Make a replica the master: without loss, or in place of lost masters.")
        {
            _name, _pod, _lost, _nodeIsOff, _yes, _stack,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var pod = parsed.GetValue(_pod);
        var isLost = parsed.GetValue(_lost);
        var nodesOff = parsed.GetValue(_nodeIsOff) ?? [];
        CheckOptions(pod, isLost, nodesOff);

        var records = await StateReader.ReadAsync(
            console, ProjectFolder.Read(parsed), parsed.GetValue(_stack), cancellationToken);
        var deployed = records.Find(parsed.GetRequiredValue(_name));
        var approval = new Approval(console, parsed.GetValue(_yes), nodesOff);
        try
        {
            await using var deployment = await LiveDeployment.OpenAsync(deployed, cancellationToken);
            var isDone = isLost
                ? await new FailoverRun(console, deployment, approval).RunAsync(cancellationToken)
                : await new SwitchoverRun(console, deployment, approval).RunAsync(pod, cancellationToken);
            return isDone ? ExitCodes.Done : ExitCodes.Failed;
        }
        catch (Exception failed) when (failed is KubeException or TimeoutException or RedisConnectionException
            or RedisErrorException)
        {
            throw new IOException($"{failed.Message.TrimEnd('.')}. See redisinfra status for the roles.", failed);
        }
    }

    private static void CheckOptions(string? pod, bool isLost, string[] nodesOff)
    {
        if (isLost && pod is not null)
        {
            throw new DiagnosticException(CommandLineErrors.OptionsDontFit.At(
                "--lost", "A pod is named, too, but --lost chooses the replicas with the newest data itself.",
                remedy: "Leave out one of the two."));
        }

        if (!isLost && nodesOff.Length > 0)
        {
            throw new DiagnosticException(CommandLineErrors.OptionsDontFit.At(
                "--node-is-off", "This option needs --lost.", remedy: "Add --lost, or leave the option out."));
        }
    }
}

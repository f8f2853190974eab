using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>What the user has confirmed, by options or at the terminal.</summary>
/// <param name="yes">Whether plans are accepted without a question. It never says that a machine is off.</param>
/// <param name="nodesOff">The machines that the user has named as powered off.</param>
internal sealed class Approval(IAnsiConsole console, bool yes, IEnumerable<string> nodesOff)
{
    private readonly HashSet<string> _off = [.. nodesOff];

    public Approval(IAnsiConsole console, ParseResult parsed)
        : this(console, parsed.GetValue(CommonOptions.Yes), parsed.GetValue(NodeIsOff) ?? [])
    {
    }

    public static Option<string[]> NodeIsOff { get; } = new("--node-is-off")
    {
        Description = "You have checked that this machine is powered off. Repeat the option for each machine.",
        HelpName = "node",
    };

    private bool CanAsk => console.Profile.Capabilities.Interactive;

    /// <summary>Asks for the name of each machine that is neither out of service nor confirmed.</summary>
    /// <exception cref="DiagnosticException">A machine is ready, or isn't confirmed.</exception>
    public async Task RequireOffAsync(
        NodeCensus census, IReadOnlyCollection<string> machines, CancellationToken cancellationToken)
    {
        var unconfirmed = census.Unconfirmed(machines, _off);
        if (CanAsk && !yes)
        {
            foreach (var machine in unconfirmed)
            {
                var question = $"Is the machine of {machine} powered off? If it still runs, writes are lost. "
                    + $"To confirm, type {machine}:";
                var prompt = new TextPrompt<string>(Markup.Escape(question)).AllowEmpty();
                if ((await prompt.ShowAsync(console, cancellationToken)).Trim() != machine)
                    break;
                _off.Add(machine);
            }
        }

        var refusals = unconfirmed.Except(_off).Select(machine => PlacementErrors.NodeNotConfirmed.At(
            machine,
            remedy: "Check at your cloud provider or at the machine that it is powered off. Only then add "
                + $"--node-is-off {machine}, or give the Node the taint node.kubernetes.io/out-of-service."));
        if (refusals.Any())
            throw new DiagnosticException([.. refusals]);
    }

    /// <exception cref="DiagnosticException">There is no terminal to ask at.</exception>
    /// <exception cref="OperationCanceledException">The user has answered no.</exception>
    public async Task RequireYesAsync(string subject, string question, CancellationToken cancellationToken)
    {
        if (yes)
            return;
        if (!CanAsk)
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                subject, remedy: "Check the plan, and run the command again with --yes."));
        }

        if (!await Confirmation.AskAsync(console, question, defaultAnswer: false, cancellationToken))
            throw new OperationCanceledException();
    }
}

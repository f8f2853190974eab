using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using Spectre.Console;

namespace RedisInfra.Cli.Connect;

/// <summary><c>redisinfra connect NAME [-- COMMAND...]</c>: docs/how-to/connect.md.</summary>
internal sealed class ConnectCommand(IAnsiConsole console)
{
    private readonly Argument<string> _name = new("name") { Description = "The deployment." };

    private readonly Argument<string[]> _command = new("command")
    {
        Description = "One command, after --. Default: the lines of the standard input.",
    };

    private readonly Option<string?> _stack = Text("The stack. Default: the selected one.", "--stack", "-s");
    private readonly Option<string?> _pod = Text("Only this pod, such as a replica or a Sentinel.", "--pod");
    private readonly Option<string?> _user = Text("One of the declared users. Default: the administrator.", "--user");
    private readonly Option<string?> _pool = Text("The pool of twemproxy, if it has several.", "--pool");
    private readonly Option<string?> _namespace = Text("Look in this namespace, and in no stack.", "--namespace", "-n");
    private readonly Option<string?> _context = Text("With --namespace: the context of the kubeconfig.", "--context");

    public Command Create()
    {
        var command = new Command("connect", "Open a Redis shell on a deployment, or send it one command.")
        {
            _name, _command, _stack, _pod, _user, _pool, _namespace, _context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static Option<string?> Text(string description, string name, params string[] aliases) =>
        new(name, aliases) { Description = description };

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (Check(parsed).ToList() is [_, ..] violations)
            throw new DiagnosticException([.. violations]);

        var (name, words) = (parsed.GetRequiredValue(_name), parsed.GetValue(_command) ?? []);
        var place = parsed.GetValue(_namespace) is { } given ? new PodLocation(given, parsed.GetValue(_context), null)
            : PlaceOf(name, await StateReader.ReadAsync(
                console, ProjectFolder.Read(parsed), parsed.GetValue(_stack), cancellationToken));
        try
        {
            await using var client = await place.ConnectAsync(cancellationToken);
            var target = new Target(name, parsed.GetValue(_pod), parsed.GetValue(_user), parsed.GetValue(_pool));
            var pods = await DeploymentPods.FindAsync(client, place.Namespace, target, cancellationToken);
            await using var session = await Session.StartAsync(pods, cancellationToken);
            await using var output = Console.OpenStandardOutput();
            var shell = new Shell(session, output, Console.Error, isRaw: Console.IsOutputRedirected);
            var isDone = words.Length > 0
                ? await shell.RunAsync([.. words.Select(Encoding.UTF8.GetBytes)], cancellationToken)
                : await shell.ReadAsync(cancellationToken);
            return isDone ? ExitCodes.Done : ExitCodes.Failed;
        }
        catch (Exception failed) when (failed is KubeException or RedisConnectionException)
        {
            throw new IOException(failed.Message, failed);
        }
    }

    private IEnumerable<Diagnostic> Check(ParseResult parsed)
    {
        // Otherwise a misspelled --stack would become a part of the command, and that would go to another stack.
        var early = parsed.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash)
            .Intersect(parsed.GetResult(_command)?.Tokens ?? [], ReferenceEqualityComparer.Instance);
        if (early.FirstOrDefault() is Token word)
        {
            yield return CommandLineErrors.OptionsDontFit.At(
                word.Value.Split('=')[0], "This word stands before --, and isn't an option of connect.",
                remedy: "Write a command after --, as in: redisinfra connect NAME -- GET key.");
        }

        var hasNamespace = parsed.GetValue(_namespace) is not null;
        if (hasNamespace && parsed.GetValue(_stack) is not null)
        {
            yield return CommandLineErrors.OptionsDontFit.At(
                "--stack", "--namespace is set, too, although a stack names its own namespace.",
                remedy: "Remove one of the two options.");
        }

        if (!hasNamespace && parsed.GetValue(_context) is not null)
        {
            yield return CommandLineErrors.OptionsDontFit.At(
                "--context", "This option needs --namespace, because a stack names its own cluster.",
                remedy: "Add --namespace.");
        }
    }

    private static PodLocation PlaceOf(string name, StackRecords records)
    {
        var names = records.Places.Select(one => one.Name).Order(StringComparer.Ordinal).DefaultIfEmpty("none");
        return records.Places.Where(one => one.Name == name).ToList() is [var only] ? only.Place
            : throw new DiagnosticException(CommandLineErrors.NothingToConnectTo.At(
                name, $"The stack has no single deployment with this name. It has {string.Join(", ", names)}."));
    }
}

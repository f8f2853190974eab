using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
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

    private readonly Option<string?> _pod = StringOption("Only this pod, such as a replica or a Sentinel.", "--pod");
    private readonly Option<string?> _user = StringOption("A declared ACL user. Default: the administrator.", "--user");
    private readonly Option<string?> _pool = StringOption("The twemproxy pool, if there are several.", "--pool");

    public Command Create()
    {
        var command = new Command("connect", "Open a Redis shell on a deployment, or send it one command.")
        {
            _name, _command, CommonOptions.Stack, _pod, _user, _pool,
            NamespaceOptions.Namespace, NamespaceOptions.Context,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static Option<string?> StringOption(string description, string name) =>
        new(name) { Description = description };

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (Check(parsed).ToList() is [_, ..] violations)
            throw new DiagnosticException([.. violations]);

        var words = parsed.GetValue(_command) ?? [];
        var (name, location) = await FindAsync(parsed, parsed.GetRequiredValue(_name), cancellationToken);
        await using var client = await location.ConnectAsync(cancellationToken);
        var target = new ConnectTarget(name, parsed.GetValue(_pod), parsed.GetValue(_user), parsed.GetValue(_pool));
        var pods = await DeploymentPods.FindAsync(client, location.Namespace, target, cancellationToken);
        await using var session = await Session.StartAsync(pods, cancellationToken);
        await using var output = Console.OpenStandardOutput();
        var shell = new Shell(session, output, Console.Error, isRaw: Console.IsOutputRedirected);
        var isDone = words.Length > 0
            ? await shell.RunAsync([.. words.Select(Encoding.UTF8.GetBytes)], cancellationToken)
            : await shell.ReadAsync(cancellationToken);
        return isDone ? ExitCodes.Done : ExitCodes.Failed;
    }

    private IEnumerable<Diagnostic> Check(ParseResult parsed)
    {
        // Refuse words of the command before "--". Without this check, a misspelled --stack would become part of the
        // Redis command, which would then go to another stack.
        var early = parsed.Tokens.TakeWhile(argument => argument.Type != TokenType.DoubleDash)
            .Intersect(parsed.GetResult(_command)?.Tokens ?? [], ReferenceEqualityComparer.Instance);
        if (early.FirstOrDefault() is Token word)
        {
            yield return CommandLineErrors.InvalidOption.At(
                word.Value.Split('=')[0], "This word stands before --, and isn't an option of connect.",
                remedy: "Write a command after --, as in: redisinfra connect NAME -- GET key.");
        }

        if (NamespaceOptions.Check(parsed) is { } violation)
            yield return violation;
    }

    private async Task<(string Name, PodLocation Location)> FindAsync(
        ParseResult parsed, string name, CancellationToken cancellationToken)
    {
        // The pods show all that a shell needs, so it also works if the deployment's record is lost.
        if (NamespaceOptions.Read(parsed) is { } chosen)
            return (name, chosen);

        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var deployment = records.Find(name);
        deployment.RequireStarted();
        var location = deployment.Location
            ?? throw new DiagnosticException(CommandLineErrors.FirstUpdateUnfinished.At(name));
        return (deployment.Name, location);
    }
}

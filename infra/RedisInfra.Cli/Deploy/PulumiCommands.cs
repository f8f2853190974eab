using System.CommandLine;
using System.CommandLine.Parsing;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using Spectre.Console;

namespace RedisInfra.Cli.Deploy;

/// <summary>The commands of the Pulumi CLI. Options that aren't known here go to it as they are.</summary>
internal static class PulumiCommands
{
    private static readonly (string Verb, string Help)[] s_updates =
    [
        ("up", "Create or update the resources of a stack."),
        ("preview", "Show what up would do."),
        ("refresh", "Bring the state in line with what exists."),
        ("destroy", "Delete the resources of a stack."),
    ];

    private static readonly (string Verb, string Help)[] s_others =
    [
        ("stack", "Stacks and their outputs."),
        ("config", "A stack's configuration."),
        ("state", "Edit a stack's state."),
        ("import", "Adopt an existing resource."),
        ("cancel", "Remove the lock of a run that died on another machine."),
        ("login", "Choose the backend of the state."),
        ("logout", "Forget that backend."),
    ];

    private static readonly Option<string?> s_stack = new("--stack", "-s")
    {
        Description = "The stack. Default: the selected one.",
    };

    private static readonly Option<bool> s_yes = new("--yes", "-y") { Description = "Ask nothing." };

    private static readonly Argument<string[]> s_rest = new("arguments")
    {
        Description = "Those of the same command of pulumi.",
    };

    public static IEnumerable<Command> Create(IAnsiConsole console) =>
    [
        .. s_updates.Select(one => Updating(one.Verb, one.Help, console)),
        .. s_others.Select(one => Passing(one.Verb, one.Help)),
    ];

    private static Command Updating(string verb, string help, IAnsiConsole console)
    {
        var command = new Command(verb, help) { s_stack, s_yes, s_rest };
        var review = new PreviewReview();
        if (verb != "refresh")
            review.AddTo(command);
        command.SetAction((parsed, token) =>
            new Update(verb, Rest(parsed), parsed.GetValue(s_yes), new ClusterGuard(new ClusterProbe(console)))
            {
                Review = json => review.Review(parsed, json),
                NeedsReview = verb != "refresh" && review.IsAsked(parsed),
                Confirm = console.Profile.Capabilities.Interactive ? ConfirmAsync : null,
            }.RunAsync(ProjectFolder.Read(parsed), parsed.GetValue(s_stack), token));
        return command;

        Task<bool> ConfirmAsync(string question, CancellationToken cancellationToken) =>
            Confirmation.AskAsync(console, question, defaultAnswer: false, cancellationToken);
    }

    private static Command Passing(string verb, string help)
    {
        var asksHelp = new Option<bool>("--help", "-h");
        var command = new Command(verb, help) { s_stack, asksHelp, s_rest };
        command.SetAction(async (parsed, token) =>
        {
            var (folder, name) = (ProjectFolder.Read(parsed), parsed.GetValue(s_stack));
            var stack = verb == "config" && !parsed.GetValue(asksHelp)
                ? await Stack.FindAsync(folder, name, token) : null;
            var cli = stack?.Cli ?? await PulumiCli.OpenAsync(new Project(folder), token);
            string[] options = parsed.GetValue(asksHelp) ? ["--help"] : name is null ? [] : [$"--stack={name}"];
            // A stack that has only a file can be configured before its first update.
            if (stack is not null)
            {
                await stack.ReadAsync(mayCreate: true, [], token);
                options = stack.Option;
            }

            var rest = Rest(parsed);
            var before = rest.TakeWhile(word => word != "--").ToArray();
            var result = await cli.PassAsync([verb, .. before, .. options, .. rest[before.Length..]], token);
            return result.Succeeded ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }

    private static string[] Rest(ParseResult parsed) =>
    [
        .. from token in parsed.Tokens
           where token.Type == TokenType.DoubleDash || parsed.GetResult(s_rest)?.Tokens.Contains(token) is true
           select token.Value,
    ];
}

using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Previews;
using Spectre.Console;

namespace RedisInfra.Cli.Hosts;

/// <summary>up, preview, refresh, destroy, stack, config …: passed on to the Pulumi CLI as they are.</summary>
internal static class HostCommands
{
    private static readonly (string Verb, string Help)[] s_verbs =
    [
        ("up", "Create or update the resources of a stack."),
        ("preview", "Show what up would do."),
        ("refresh", "Bring the state in line with what exists."),
        ("destroy", "Delete the resources of a stack."),
        ("import", "Adopt an existing resource."),
        ("cancel", "Remove the lock of an operation that died."),
        ("stack", "Stacks and their outputs."),
        ("config", "A stack's configuration."),
    ];

    /// <summary>Options of up that preview doesn't have.</summary>
    private static readonly string[] s_onlyOfUp = ["--yes", "-y"];

    public static IEnumerable<Command> Create(IAnsiConsole console)
    {
        var review = new PreviewReview();
        return s_verbs.Select(
            verb => Pass(verb.Verb, verb.Help, verb.Verb is "up" or "preview" ? review : null, console));
    }

    private static Command Pass(string verb, string help, PreviewReview? review, IAnsiConsole console)
    {
        var rest = new Argument<string[]>("arguments") { Arity = ArgumentArity.ZeroOrMore };
        var command = new Command(verb, help + " Runs pulumi.") { rest };
        command.TreatUnmatchedTokensAsErrors = false;
        review?.AddTo(command);
        command.SetAction(async (parsed, token) =>
        {
            string[] arguments = [.. parsed.GetValue(rest) ?? [], .. parsed.UnmatchedTokens];
            var folder = ProjectFolder.Of(parsed);
            if (review?.IsAsked(parsed) is true)
            {
                var exit = await ReviewAsync(review, parsed, arguments, folder, console, token);
                if (verb == "preview" || exit != ExitCodes.Done)
                    return exit;
            }

            return await Child.RunAttachedAsync("pulumi", [verb, .. arguments], folder, token);
        });
        return command;
    }

    /// <summary>Shows the effects of a preview instead of its steps.</summary>
    private static async Task<int> ReviewAsync(
        PreviewReview review, ParseResult parsed, string[] arguments, string folder, IAnsiConsole console,
        CancellationToken cancellationToken)
    {
        var (lines, errors) = (new List<string>(), new List<string>());
        var exit = await Child.RunAsync(
            "pulumi", ["preview", "--json", "--show-sames", "--cwd", folder, .. arguments.Except(s_onlyOfUp)],
            lines.Add, errors.Add, cancellationToken);
        errors.ForEach(Console.Error.WriteLine);
        var output = string.Join('\n', lines);
        if (exit != ExitCodes.Done)
        {
            console.WriteLine(output);
            return exit;
        }

        var (text, refusal) = review.Of(parsed, output[output.IndexOf('{')..]);
        console.Write(text);
        return refusal is null ? ExitCodes.Done : throw new RefusedException(refusal);
    }
}

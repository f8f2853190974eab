using Spectre.Console;

namespace RedisInfra.Cli.Common;

/// <summary>The prompt for every question that the user answers with yes or no.</summary>
internal static class Confirmation
{
    /// <summary>Repeats the question until the answer is y, yes, n or no, in any case, or is empty.</summary>
    /// <param name="defaultAnswer">What an empty answer means.</param>
    public static async Task<bool> AskAsync(
        IAnsiConsole console, string question, bool defaultAnswer, CancellationToken cancellationToken)
    {
        var prompt = new TextPrompt<string>($"{Markup.Escape(question)} [blue][[y/n]][/]")
            .DefaultValue(defaultAnswer ? "y" : "n")
            .Validate(answer => Parse(answer) is not null, "[red]Please answer yes or no.[/]");
        return Parse(await prompt.ShowAsync(console, cancellationToken)) is true;
    }

    private static bool? Parse(string answer) => answer.Trim().ToLowerInvariant() switch
    {
        "y" or "yes" => true,
        "n" or "no" => false,
        _ => null,
    };
}

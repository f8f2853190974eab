using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Invocation;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Common;

/// <summary>Says what is wrong with a command line. The parser would bury that under the whole help.</summary>
internal static class UsageErrors
{
    /// <summary>The errors; null if there are none, or if only a command is missing, which the help lists.</summary>
    public static string? In(ParseResult parsed)
    {
        if (parsed.Action is not ParseErrorAction)
            return null;

        var command = parsed.CommandResult.Command;
        var errors = parsed.Errors.Select(error => error.Message);
        if (command.Action is null)
        {
            if (parsed.UnmatchedTokens is not [var unknown, ..])
                return null;
            errors = [$"There is no command \"{unknown}\"."];
        }

        var names = command.GetCompletions(CompletionContext.Empty).Select(completion => completion.Label);
        var meant = parsed.UnmatchedTokens is [var word, ..] ? Spelling.Nearest(word, names) : null;
        var suggestion = meant is null ? "" : $"Did you mean \"{meant}\"? ";
        var help = $"{CommandLineOf(command)} --help";
        return string.Join('\n', errors.Select(ErrorText.Format).Append($"{suggestion}`{help}` shows the usage."));
    }

    /// <summary>The words that select a command: "redisinfra backup list".</summary>
    public static string CommandLineOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? $"{CommandLineOf(parent)} {command.Name}" : "redisinfra";
}

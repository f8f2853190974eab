using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Cli.Help;

/// <summary>The help: the commands in groups, or the parser's help for one command, and then examples.</summary>
internal sealed class GroupedHelp(IAnsiConsole console, HelpAction standard) : SynchronousCommandLineAction
{
    private const int DescriptionColumn = 16;

    /// <summary>All commands of the root, in the order of the help.</summary>
    internal static IReadOnlyList<(string Title, string[] Commands)> Groups { get; } =
    [
        ("Every day", ["status", "top", "events", "connect", "switchover", "restart", "backup"]),
        ("Deploy", ["preview", "up", "refresh", "destroy"]),
        ("Recover", ["restore", "failover", "replace-node", "repair", "report"]),
        ("Servers that were deployed in another way", ["inspect", "takeover"]),
        ("Passed to Pulumi", ["stack", "config", "state", "import", "cancel", "login", "logout"]),
        ("Your shell", ["completion", "setup"]),
    ];

    public override bool ClearsParseErrors => true;

    public static void AddTo(RootCommand root, IAnsiConsole console)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new GroupedHelp(console, (HelpAction)option.Action!);
    }

    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        if (command is RootCommand)
            console.Write(new Prose(string.Join('\n', Overview(command))));
        else
            standard.Invoke(parseResult);

        var examples = Examples.For(command).Select(example => $"  # {example.Purpose}\n  {example.CommandLine}\n");
        console.Write(new Prose($"Examples:\n{string.Concat(examples)}"));
        return ExitCodes.Done;
    }

    private IEnumerable<string> Overview(Command root)
    {
        yield return $"{root.Description}\n";
        yield return "Usage: redisinfra COMMAND [options]\n";
        foreach (var (title, names) in Groups)
        {
            var commands = names.SelectMany(name => root.Subcommands.Where(command => command.Name == name));
            yield return $"{title}:\n{string.Concat(commands.Select(command => Entry(command.Name, command)))}";
        }

        var options = root.Options.Select(option => Entry(NamesOf(option), option));
        yield return $"Options:\n{string.Concat(options)}\n";
    }

    /// <summary>"-h, --help", without aliases such as "/?".</summary>
    private static string NamesOf(Option option) =>
        string.Join(", ", option.Aliases.Where(alias => alias is ['-', not '?']).Append(option.Name));

    /// <summary>A name with the first sentence of its description. The help of a command has the rest.</summary>
    private string Entry(string name, Symbol symbol)
    {
        var line = $"  {name} ".PadRight(DescriptionColumn) + symbol.Description?.Split(". ")[0].TrimEnd('.');
        return string.Join('\n', WordWrap.Rows(line, console.Profile.Width, DescriptionColumn)) + "\n";
    }
}

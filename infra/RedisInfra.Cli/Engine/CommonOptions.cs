using System.CommandLine;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Engine;

/// <summary>The options that mean the same in every command that has them.</summary>
internal static class CommonOptions
{
    public static Option<string?> Stack { get; } = new("--stack", "-s")
    {
        Description = "The stack. Default: the selected one.",
        Recursive = true,
        // Without a help name, the help would list all stacks.
        HelpName = "stack",
        CompletionSources = { context => new Project(ProjectFolder.Read(context.ParseResult)).Stacks },
    };

    public static Option<bool> Json { get; } =
        new("--json", "-j") { Description = "Write one JSON document.", Recursive = true };

    public static Option<bool> Yes { get; } = new("--yes", "-y") { Description = "Don't ask for a confirmation." };
}

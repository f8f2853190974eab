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
        ("refresh", "Update the state from the resources that exist."),
        ("destroy", "Delete the resources of a stack."),
    ];

    private static readonly (string Verb, string Help)[] s_others =
    [
        ("stack", "Manage stacks, and show their outputs."),
        ("config", "Manage a stack's configuration."),
        ("state", "Edit a stack's state."),
        ("import", "Import an existing resource into the state."),
        ("cancel", "Remove the lock of a run that died on another machine."),
        ("login", "Log in to the backend that stores the state."),
        ("logout", "Log out of that backend."),
    ];

    private static readonly Option<FileInfo?> s_savePlan = new("--save-plan")
    {
        Description = "Save the plan to this file, for `redisinfra up --plan` on any machine.",
    };

    private static readonly Option<FileInfo?> s_plan = new("--plan")
    {
        Description = "Run the plan that `redisinfra preview --save-plan` has saved to this file, or refuse.",
    };

    private static readonly Argument<string[]> s_rest = new("arguments")
    {
        Description = "Further arguments, which are passed to pulumi.",
    };

    public static IEnumerable<Command> Create(IAnsiConsole console) =>
    [
        .. s_updates.Select(command => CreateUpdate(command.Verb, command.Help, console)),
        .. s_others.Select(command => CreatePassThrough(command.Verb, command.Help)),
    ];

    private static Command CreateUpdate(string verb, string help, IAnsiConsole console)
    {
        var command = new Command(verb, help) { CommonOptions.Stack, CommonOptions.Yes, s_rest };
        if (verb != "refresh")
            PreviewReporter.AddOptionsTo(command);
        if (verb is "preview" or "up")
            command.Add(verb == "up" ? s_plan : s_savePlan);
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var chooser = new ClusterChooser(new LocalMachine(console));
            var update = new Update(verb, Rest(parsed), parsed.GetValue(CommonOptions.Yes), chooser, console)
            {
                Reporter = PreviewReporter.From(parsed),
                Plan = new PlanHandover(parsed.GetValue(s_savePlan)?.FullName, parsed.GetValue(s_plan)?.FullName),
            };
            try
            {
                return await update.RunAsync(
                    ProjectFolder.Read(parsed), parsed.GetValue(CommonOptions.Stack), cancellationToken);
            }
            catch (Exception failure)
            {
                update.Reporter.AddFailure(failure.Message);
                throw;
            }
        });
        return command;
    }

    private static Command CreatePassThrough(string verb, string help)
    {
        var asksHelp = new Option<bool>("--help", "-h");
        var command = new Command(verb, help) { CommonOptions.Stack, asksHelp, s_rest };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var folder = ProjectFolder.Read(parsed);
            var name = parsed.GetValue(CommonOptions.Stack);
            var rest = Rest(parsed);
            // Without a selected stack, Pulumi would ask for one even if the project has only one.
            var readsUnnamedStack = verb == "stack" && name is null
                && rest is [] or ["output" or "export" or "history" or "graph", ..];
            var needsStack = (verb == "config" || readsUnnamedStack) && !parsed.GetValue(asksHelp);
            var stack = needsStack ? await Stack.FindAsync(folder, name, cancellationToken) : null;
            var cli = stack?.Cli ?? await PulumiCli.OpenAsync(new Project(folder), cancellationToken);
            string[] options = [];
            if (parsed.GetValue(asksHelp))
                options = ["--help"];
            else if (name is not null)
                options = [$"--stack={name}"];

            // A stack that has only a file can be configured before its first update.
            if (stack is not null)
            {
                await stack.ExportAsync(mayCreate: verb == "config", [], cancellationToken);
                options = stack.Option;
            }

            var before = rest.TakeWhile(word => word != "--").ToArray();
            var result = await cli.PassAsync(
                [verb, .. before, .. options, .. rest[before.Length..]], cancellationToken);
            return result.Succeeded ? ExitCodes.Done : ExitCodes.Failed;
        });
        return command;
    }

    /// <summary>The arguments that only the Pulumi CLI knows, with the "--" among them.</summary>
    private static string[] Rest(ParseResult parsed)
    {
        var unknown = parsed.GetResult(s_rest)?.Tokens ?? [];
        var rest = parsed.Tokens.Where(word => word.Type == TokenType.DoubleDash || unknown.Contains(word));
        return [.. rest.Select(word => word.Value)];
    }
}

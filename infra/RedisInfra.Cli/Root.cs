using System.CommandLine;
using RedisInfra.Cli.Backups;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Completion;
using RedisInfra.Cli.Connect;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Events;
using RedisInfra.Cli.Help;
using RedisInfra.Cli.Placement;
using RedisInfra.Cli.Report;
using RedisInfra.Cli.Rollout;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Storage;
using RedisInfra.Cli.Takeover;
using RedisInfra.Cli.Top;
using Spectre.Console;

namespace RedisInfra.Cli;

/// <summary>All commands except those for developers, which are in tests/Runner and tests/Bench.</summary>
internal static class Root
{
    public static RootCommand Create(IAnsiConsole console)
    {
        var root = new RootCommand("Redis on Kubernetes: deploy, scale, upgrade and repair it without losing a key.");
        root.Add(ProjectFolder.Option);
        foreach (var command in PulumiCommands.Create(console))
            root.Add(command);

        root.Add(SetupCommand.Create(console));
        root.Add(StatusCommand.Create(console));
        root.Add(new TopCommand(console).Create());
        root.Add(new EventsCommand(console).Create());
        root.Add(new ConnectCommand(console).Create());
        root.Add(new ReportCommand(console).Create());
        root.Add(new InspectCommand().Create());
        root.Add(new RollbackCommand(console).Create());
        root.Add(new BackupCommands(console).Create());
        root.Add(new RestoreCommand(console).Create());
        root.Add(RepairCommands.Create(console));
        root.Add(new SwitchoverCommand(console).Create());
        root.Add(new RestartCommand(console).Create());
        root.Add(new FailoverCommand(console).Create());
        root.Add(new ReplaceNodeCommand(console).Create());
        CompletionCommand.AddTo(root);
        GroupedHelp.AddTo(root, console);
        return root;
    }
}

using System.CommandLine;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Lab;

/// <summary><c>redisinfra lab up | down | status | check | node</c>.</summary>
internal static class LabCommands
{
    public static Command Create(IAnsiConsole console)
    {
        var lab = new Command("lab", "A real Kubernetes with three nodes on this machine.");
        lab.Add(Up(console));
        lab.Add(Down(console));
        lab.Add(Status(console));
        lab.Add(Check(console));
        lab.Add(new NodeCommands(console).Create());
        return lab;
    }

    private static Command Up(IAnsiConsole console)
    {
        var command = new Command("up", "Create the lab if there is none, and start whatever doesn't run of it.");
        command.SetAction((_, token) => LabProgress.ShowAsync(console, LabScripts.UpAsync, token));
        return command;
    }

    private static Command Down(IAnsiConsole console)
    {
        var wipe = new Option<bool>("--wipe") { Description = "Also delete its objects, nodes and volumes." };
        var command = new Command("down", "Stop the lab; objects and volumes stay.") { wipe };
        command.SetAction((parsed, token) => LabProgress.ShowAsync(
            console, (line, t) => LabScripts.RunAsync("stop.sh", parsed.GetValue(wipe) ? ["--wipe"] : [], line, t),
            token));
        return command;
    }

    private static Command Status(IAnsiConsole console)
    {
        var command = new Command("status", "What runs of the lab. Exit code 0: up, 1: not, 3: impossible here.");
        command.SetAction((_, token) => LabScripts.RunAsync("status.sh", [], console.WriteLine, token));
        return command;
    }

    private static Command Check(IAnsiConsole console)
    {
        var command = new Command("check", "Whether this machine can hold a lab. Exit code 3: no, with the reason.");
        command.SetAction(async (_, token) =>
        {
            var obstacle = await LabScripts.FindObstacleAsync(token);
            console.WriteLine(obstacle?.ToString() ?? "lab: possible here");
            return obstacle is null ? ExitCodes.Done : ExitCodes.Impossible;
        });
        return command;
    }
}

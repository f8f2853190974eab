using System.CommandLine;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary><c>redisinfra test walk</c>. The assembly of the lab tests runs it, with their harness.</summary>
internal static class WalkCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var seed = new Option<int?>("--seed") { Description = "Repeats the walk with this seed. Default: a new one." };
        var minutes = new Option<int>("--minutes")
        {
            Description = "The time after which the walk takes its last step.",
            DefaultValueFactory = _ => 30,
        };
        var topology = new Option<string?>("--topology") { Description = "Only this topology. Default: all in turn." };
        topology.AcceptOnlyFromAmong("cluster", "sentinel", "standalone", "twemproxy", "zookeeper");
        var often = new Option<string?>("--often")
        {
            Description = "Draws one action of the summary more often, such as flush or scale.",
        };
        var command = new Command("walk", "Do at random on the lab what users do, and check that no key is lost.")
        {
            seed, minutes, topology, often,
        };
        command.SetAction(async (parsed, token) =>
        {
            // The walk meets the delays of a real kubelet, which the other tests can't afford.
            Environment.SetEnvironmentVariable("LAB_SYNC_FREQUENCY", "1m");
            var setup = new TestSetup(console, Repository.Root, TimeProvider.System);
            var isPrepared = await setup.PrepareAsync(TestPlan.Walk(Repository.Root), token);
            if (setup.Obstacles.TryGetValue(Suite.Lab, out var obstacle))
                console.WriteLine(obstacle);
            if (!isPrepared || obstacle is not null)
                return ExitCodes.Failed;

            string[] arguments =
            [
                "walk", $"{parsed.GetValue(seed) ?? Random.Shared.Next(1_000_000)}", $"{parsed.GetValue(minutes)}",
                parsed.GetValue(topology) ?? "", parsed.GetValue(often) ?? "",
            ];
            return await DotNetTest.RunProgramAsync(
                Suite.Lab.FindProjects(Repository.Root).Single(), arguments, console.WriteLine, token);
        });
        return command;
    }
}

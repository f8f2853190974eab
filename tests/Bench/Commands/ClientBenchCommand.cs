using System.CommandLine;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench clients</c>. Its journeys need the lab's harness, so they are soak tests.</summary>
internal static class ClientBenchCommand
{
    public static Command Create(IAnsiConsole console)
    {
        var only = new Option<string?>("--only")
        {
            Description = "Only the journeys whose names contain this, such as valkey or sentinel-redis.",
        };
        var command = new Command(
            "clients",
            "What applications notice of planned operations, written to docs/explanation/benchmarks.md. Needs the lab, "
            + "micromamba, and a machine that does nothing else.")
        {
            only,
        };
        command.SetAction((parsed, token) =>
        {
            Environment.SetEnvironmentVariable("UPDATE_SNAPSHOTS", "1");
            var filter = parsed.GetValue(only) is { } name ? $"ClientBench&DisplayName~{name}" : "ClientBench";
            string[] test = ["test", "soak", "--filter", filter];
            return Child.RunAsync(Path.Combine(Repository.Root, "redisinfra"), test, console.WriteLine, token);
        });
        return command;
    }
}

using System.CommandLine;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Bench.Commands;

/// <summary><c>redisinfra bench clients | serving</c>. They need the lab's harness, so they are soak tests.</summary>
internal sealed class LabBenchCommands(IAnsiConsole console)
{
    public Command Clients() => Create(
        "clients", "ClientBench", "What applications notice of planned operations. Needs micromamba.");

    public Command Serving() => Create(
        "serving", "ServingBench", "What the clients of a full server see during saves, and what each share sustains.");

    private Command Create(string name, string testClass, string description)
    {
        var only = new Option<string?>("--only")
        {
            Description = "Only the runs whose names contain this, such as valkey or sentinel-redis.",
        };
        var command = new Command(
            name,
            $"{description} Saves its tables in redisinfra-bench in the folder for temporary files, and updates "
            + "docs/explanation/benchmarks.md. Needs the lab, and an otherwise idle machine.")
        {
            only,
        };
        command.SetAction((parsed, token) =>
        {
            Environment.SetEnvironmentVariable("UPDATE_SNAPSHOTS", "1");
            var filter = parsed.GetValue(only) is { } run ? $"{testClass}&DisplayName~{run}" : testClass;
            string[] test = ["test", "soak", "--filter", filter];
            return Child.RunAsync(Path.Combine(Repository.Root, "redisinfra"), test, console.WriteLine, token);
        });
        return command;
    }
}

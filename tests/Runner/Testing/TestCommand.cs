using System.CommandLine;
using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary><c>redisinfra test [unit|redis|kubernetes|soak|all]</c>.</summary>
internal static class TestCommand
{
    private const string All = "all";

    public static Command Create(IAnsiConsole console)
    {
        var group = new Argument<string[]>("group")
        {
            Description = "What to run: unit, redis (real servers), kubernetes (the lab), soak (what takes long, "
                + "and the same faults again and again: hours), all. When left out: the tests of every run, "
                + "which take about 20 minutes.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        group.AcceptOnlyFromAmong([.. TestGroup.All.Select(g => g.Name), All]);
        var filter = new Option<string?>("--filter")
        {
            Description = "Only tests that match, as in dotnet test; of all but soak when no group is named.",
        };
        var record = new Option<FileInfo>("--record")
        {
            Description = "A Markdown file: what the tests ran of the scenarios goes into its table.",
        };
        record.AcceptExistingOnly();
        var share = new Option<uint?>("--share")
        {
            Description = "Run a share of the tests that aren't in every run. Any number selects one.",
        };
        var durations = new Option<bool>("--record-durations")
        {
            Description = $"Write how long the tests took to tests/{Shares.File}, from which the shares are made.",
        };
        var command = new Command("test", "Run the project's own tests.") { group, filter, share, record, durations };
        command.Validators.Add(result =>
        {
            if (result.GetResult(share) is not null && result.GetResult(group) is { Tokens.Count: > 0 })
                result.AddError("--share selects tests of all groups. Leave out the group.");
        });
        command.SetAction((parsed, token) =>
        {
            var groups = parsed.GetValue(share) is { } number
                ? TestGroup.Others((int)(number % int.MaxValue))
                : Choose(parsed.GetValue(group) ?? [], parsed.GetValue(filter) is not null);
            return new TestRunner(console, Repository.Root, TimeProvider.System)
                .RunAsync(groups, parsed.GetValue(filter), parsed.GetValue(record), parsed.GetValue(durations), token);
        });
        return command;
    }

    internal static IReadOnlyList<TestGroup> Choose(string[] names, bool isFiltered) => names switch
    {
        [] when isFiltered => [.. TestGroup.All.Where(group => group.Name != "soak")],
        [] => TestGroup.Default,
        _ => [.. TestGroup.All.Where(group => names.Contains(group.Name) || names.Contains(All))],
    };
}

using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary><c>redisinfra test [unit | main | FEATURE... | all | soak]</c>.</summary>
internal static class TestCommand
{
    private static readonly Choice[] s_choices =
    [
        new("unit", "the quick unit tests, without servers", TestPlan.Unit),
        new("main", "what continuous integration runs, with all five topologies", TestPlan.Main),
        new("all", "everything except soak tests", TestPlan.All),
        new("soak", "long simulations, and the same faults again and again: hours", TestPlan.Soak),
    ];

    private static string ListOfChoices =>
        string.Join('\n', s_choices.Select(choice => $"  {choice.Name,-5} {choice.Description}"))
        + $"\nor the name of any test folder, such as: {string.Join(", ", Features.Main)}";

    public static Command Create(IAnsiConsole console)
    {
        var names = CreateNames();
        var filter = new Option<string?>("--filter")
        {
            Description = "Only tests that match, as in dotnet test. Without a name, it selects from all.",
        };
        var noLab = new Option<bool>("--no-lab") { Description = "Leave out the tests that need the lab." };
        var command = new Command("test", "Run the project's own tests.")
        {
            names, filter, noLab, WalkCommand.Create(console),
        };
        command.SetAction(async (parsed, token) =>
        {
            var chosenNames = parsed.GetValue(names) ?? [];
            var plan = Choose(chosenNames, parsed.GetValue(filter));
            if (parsed.GetValue(noLab))
                plan = plan.Without(Suite.Lab);
            if (parsed.GetValue(filter) is { } text)
                plan = plan.InProjectsWith(text, Repository.Root);
            if (plan.Filters.Count == 0)
            {
                throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
                    "--filter", "None of the chosen tests has this name.", remedy: "Correct the name."));
            }

            return await new TestRunner(console, Repository.Root, TimeProvider.System).RunAsync(plan, token);
        });
        return command;
    }

    internal static TestPlan Choose(string[] names, string? filter)
    {
        if (names.Length == 0)
            return filter is null ? TestPlan.Quick : TestPlan.All.Where(filter);

        var plan = names.Select(PlanFor).Aggregate((first, second) => first.Union(second));
        return filter is null ? plan : plan.Where(filter);
    }

    private static TestPlan PlanFor(string name) =>
        s_choices.FirstOrDefault(choice => choice.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.Plan
        ?? TestPlan.ForFeature(name);

    private static Argument<string[]> CreateNames()
    {
        var names = new Argument<string[]>("names")
        {
            Description = $"What to run. Without a name, the quick check runs.\n{ListOfChoices}",
            Arity = ArgumentArity.ZeroOrMore,
        };
        names.Validators.Add(result =>
        {
            var known = s_choices.Select(choice => choice.Name).Concat(Features.Names);
            var unknown = result.Tokens.Select(token => token.Value).Except(known, StringComparer.OrdinalIgnoreCase);
            if (unknown.FirstOrDefault() is { } name)
                result.AddError($"There are no tests named \"{name}\". Choose from:\n{ListOfChoices}");
        });
        return names;
    }

    private sealed record Choice(string Name, string Description, TestPlan Plan);
}

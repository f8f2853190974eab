using System.Globalization;
using Xunit.Abstractions;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>Runs a simulation with many seeds: docs/contributing.md#simulations.</summary>
internal static class Seeds
{
    private const int MaxReported = 20;

    public static void AllPass(int first, int count, Action<int> run)
    {
        var failures = Failures(first, count, run).Take(MaxReported).ToList();
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    /// <summary>10,000 seeds, or those that SIMULATION_FIRST and SIMULATION_RUNS select.</summary>
    public static void ManyPass(Action<int> run) =>
        AllPass(Read("SIMULATION_FIRST") ?? 0, Read("SIMULATION_RUNS") ?? 10_000, run);

    public static void OneFailsWith(string text, Action<int> run) =>
        Assert.Contains(Failures(0, 1_000, run), failure => failure.Contains(text, StringComparison.Ordinal));

    /// <summary>Runs the seed in SIMULATION_SEED twice, shows its trace, and checks that it was the same.</summary>
    public static void Replay(ITestOutputHelper output, Action<int, Action<string>> run)
    {
        var seed = Read("SIMULATION_SEED") ?? 1;
        List<string> first = [], second = [];
        run(seed, line =>
        {
            first.Add(line);
            output.WriteLine(line);
        });
        run(seed, second.Add);
        Assert.Equal(first, second);
    }

    private static IEnumerable<string> Failures(int first, int count, Action<int> run)
    {
        foreach (var seed in Enumerable.Range(first, count))
        {
            if (Record.Exception(() => run(seed)) is { } failure)
                yield return failure is SimulationFailure ? failure.Message : $"Seed {seed}: {failure}";
        }
    }

    private static int? Read(string variable) => Environment.GetEnvironmentVariable(variable) is { } value
        ? int.Parse(value, CultureInfo.InvariantCulture)
        : null;
}

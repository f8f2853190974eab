using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds once, runs the suites of a plan, and reports the results.</summary>
internal sealed class TestRunner(IAnsiConsole console, string root, TimeProvider time)
{
    private readonly long _startedAt = time.GetTimestamp();
    private readonly List<SuiteResult> _results = [];

    private static bool IsCi => Environment.GetEnvironmentVariable("CI") is "true" or "1";

    public async Task<int> RunAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        if (!await new TestSetup(console, root, time).PrepareAsync(plan, cancellationToken))
            return ExitCodes.Failed;

        await RunPlanAsync(plan, cancellationToken);
        return Conclude();
    }

    /// <summary>Runs the main tests, and then features until the budget is used up.</summary>
    public async Task<int> RunWithFeaturesAsync(
        IReadOnlyList<RankedFeature> order, TimeSpan budget, CancellationToken cancellationToken)
    {
        if (!await new TestSetup(console, root, time).PrepareAsync(TestPlan.Main, cancellationToken))
            return ExitCodes.Failed;

        await RunPlanAsync(TestPlan.Main, cancellationToken);
        console.WriteLine($"main tests: done after {Since(_startedAt)}");

        // The first feature runs in any case, so that a slow machine still tests the most changed code.
        var left = new Queue<RankedFeature>(order);
        var ran = new List<string>();
        do
        {
            var next = left.Dequeue();
            var startedAt = time.GetTimestamp();
            console.WriteLine($"feature {Describe(next)}");
            await RunPlanAsync(TestPlan.ForRestOfFeature(next.Feature), cancellationToken);
            ran.Add($"{Describe(next)} in {Since(startedAt)}");
        }
        while (left.Count > 0 && time.GetElapsedTime(_startedAt) < budget);

        return Conclude(
            $"features that ran: {string.Join(", ", ran)}",
            $"features that were left: {string.Join(", ", left.Select(Describe).DefaultIfEmpty("none"))}");
    }

    private static string Describe(RankedFeature ranked) =>
        ranked.IsChanged ? $"{ranked.Feature.Name} (changed)" : ranked.Feature.Name;

    /// <summary>
    /// Each suite keeps two cores busy. Side by side, they end no sooner, and their clients and builds time out.
    /// </summary>
    private async Task RunPlanAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        foreach (var suite in Suite.FastestFirst.Where(plan.Filters.ContainsKey))
            _results.Add(await RunSuiteAsync(plan, suite, cancellationToken));
    }

    private async Task<SuiteResult> RunSuiteAsync(TestPlan plan, Suite suite, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var result = await RunOnceAsync(plan.Filters[suite]);
        if (result.ToRunAgain is [_, ..] again)
        {
            foreach (var test in again)
                console.WriteLine($"second try: {test.Name}: {test.Reason.Split('\n')[0]}");
            result = result.WithSecondTry(await RunOnceAsync(DotNetTest.FilterFor(again)));
        }

        if (result.Tests.Count > 0)
            console.WriteLine($"{suite.Name}: {TestCounts.Count(result.Tests)} in {Since(startedAt)}");
        return result;

        Task<SuiteResult> RunOnceAsync(string filter)
        {
            var progress = new TestProgress(suite, console.WriteLine, time);
            return new DotNetTest(root, plan).RunAsync(suite, filter, progress.Read, cancellationToken);
        }
    }

    private int Conclude(params string[] notes)
    {
        var report = new TestReport(_results, IsCi);
        string[] lines = [.. report.Durations(), .. notes, $"total: {Since(_startedAt)}", .. report.Conclusion()];
        foreach (var line in lines)
            console.WriteLine(line);
        return report.HasPassed ? ExitCodes.Done : ExitCodes.Failed;
    }

    private string Since(long timestamp) => TestReport.Format(time.GetElapsedTime(timestamp));
}

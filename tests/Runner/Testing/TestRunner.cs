using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds once, runs the suites of a plan, and reports the results.</summary>
internal sealed class TestRunner(IAnsiConsole console, string root, TimeProvider time)
{
    private readonly long _startedAt = time.GetTimestamp();
    private readonly List<SuiteResult> _results = [];
    private readonly TestSetup _setup = new(console, root, time);

    public async Task<int> RunAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        if (!await _setup.PrepareAsync(plan, cancellationToken))
            return ExitCodes.Failed;

        await RunPlanAsync(plan, cancellationToken);
        return Conclude();
    }

    /// <summary>
    /// Runs the main tests, and then features until the budget is used up. A feature runs in batches of test classes,
    /// so a long feature ends early, and no test is interrupted.
    /// </summary>
    public async Task<int> RunWithFeaturesAsync(
        RecentChanges changes, TimeSpan budget, CancellationToken cancellationToken)
    {
        if (!await _setup.PrepareAsync(TestPlan.Main, cancellationToken))
            return ExitCodes.Failed;

        await RunPlanAsync(TestPlan.Main, cancellationToken);
        console.WriteLine($"main tests: done after {Since(_startedAt)}");

        var left = new Queue<RankedFeature>(FeatureOrder.Choose(changes));
        var ran = new List<string>();
        while (left.Count > 0 && HasTime())
        {
            var next = left.Dequeue();
            var startedAt = time.GetTimestamp();
            console.WriteLine($"feature {Describe(next)}");

            var plan = TestPlan.ForRestOfFeature(next.Feature);
            var batches = await ListBatchesAsync(plan, changes.Rotation, cancellationToken);
            var classesThatRan = 0;
            foreach (var batch in batches.TakeWhile(_ => HasTime()))
            {
                _results.Add(await RunSuiteAsync(plan.Where(batch.Filter), batch.Suite, cancellationToken));
                classesThatRan += batch.Classes.Count;
            }

            var classes = batches.Sum(batch => batch.Classes.Count);
            ran.Add($"{Describe(next)} with {classesThatRan} of {classes} test classes in {Since(startedAt)}");
        }

        return Conclude(
            $"features that ran: {string.Join(", ", ran.DefaultIfEmpty("none"))}",
            $"features that were left: {string.Join(", ", left.Select(Describe).DefaultIfEmpty("none"))}");

        bool HasTime() => time.GetElapsedTime(_startedAt) < budget;
    }

    private static string Describe(RankedFeature ranked) =>
        ranked.IsChanged ? $"{ranked.Feature.Name} (changed)" : ranked.Feature.Name;

    private async Task<List<TestBatch>> ListBatchesAsync(
        TestPlan plan, int rotation, CancellationToken cancellationToken)
    {
        var batches = new List<TestBatch>();
        foreach (var suite in Suite.FastestFirst)
        {
            var tests = await new DotNetTest(root, plan).ListAsync(suite, cancellationToken);
            batches.AddRange(TestBatch.Split(suite, tests, rotation));
        }

        return batches;
    }

    /// <summary>
    /// Each suite keeps two cores busy. Side by side, they end no sooner, and their clients and builds time out.
    /// </summary>
    private async Task RunPlanAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        foreach (var suite in Suite.FastestFirst.Where(plan.Has))
            _results.Add(await RunSuiteAsync(plan, suite, cancellationToken));
    }

    private async Task<SuiteResult> RunSuiteAsync(TestPlan plan, Suite suite, CancellationToken cancellationToken)
    {
        if (_setup.Obstacles.TryGetValue(suite, out var reason))
        {
            var names = await new DotNetTest(root, plan).ListAsync(suite, cancellationToken);
            return new(suite, [.. names.Select(name => TestResult.Skipped(name, reason))]);
        }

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
        var report = new TestReport(_results, ContinuousIntegration.IsActive);
        string[] lines = [.. report.Durations(), .. notes, $"total: {Since(_startedAt)}", .. report.Conclusion()];
        foreach (var line in lines)
            console.WriteLine(line);
        return report.HasPassed ? ExitCodes.Done : ExitCodes.Failed;
    }

    private string Since(long timestamp) => TestReport.Format(time.GetElapsedTime(timestamp));
}

using RedisInfra.Cli.Common;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds once, runs the suites of a plan, and reports the results.</summary>
internal sealed class TestRunner(IAnsiConsole console, string root, TimeProvider time)
{
    private readonly long _startedAt = time.GetTimestamp();
    private readonly TestSetup _setup = new(console, root, time);

    public async Task<int> RunAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        if (!await _setup.PrepareAsync(plan, cancellationToken))
            return ExitCodes.Failed;

        var results = await RunSuitesAsync(plan, cancellationToken);
        var report = new TestReport(results, ContinuousIntegration.IsActive);
        string[] lines = [.. report.Durations(), $"total: {Since(_startedAt)}", .. report.Conclusion()];
        foreach (var line in lines)
            console.WriteLine(line);
        return report.HasPassed ? ExitCodes.Done : ExitCodes.Failed;
    }

    /// <summary>Each suite keeps two cores busy. Side by side, they end no sooner, and clients time out.</summary>
    private async Task<List<SuiteResult>> RunSuitesAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        // ReleaseTests leaves its packages there for QuickStartTests.
        var shared = Directory.CreateTempSubdirectory("redisinfra-run-");
        Environment.SetEnvironmentVariable("REDISINFRA_TEST_PACKAGES", $"{shared}/packages");
        try
        {
            var results = new List<SuiteResult>();
            foreach (var suite in Suite.FastestFirst.Where(plan.Has))
                results.Add(await RunSuiteAsync(plan, suite, cancellationToken));
            return results;
        }
        finally
        {
            shared.Delete(recursive: true);
        }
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

    private string Since(long timestamp) => TestReport.Format(time.GetElapsedTime(timestamp));
}

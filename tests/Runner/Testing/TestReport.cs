using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Runner.Testing;

/// <summary>The end of a run's output, and whether the run has passed.</summary>
/// <param name="results">The results of all suites.</param>
/// <param name="isCi">Whether this is continuous integration, where a skipped test is a failure.</param>
internal sealed class TestReport(IReadOnlyList<SuiteResult> results, bool isCi)
{
    private const int SlowestClasses = 12;

    /// <summary>Further failures often have the same reason, and each was printed when it happened.</summary>
    private const int MaxReasons = 5;

    private readonly TestResult[] _tests = [.. results.SelectMany(result => result.Tests)];

    public bool HasPassed => TestCounts.Count(_tests) is { Failed: 0, Passed: > 0 } && !HasForbiddenSkips;

    private bool HasForbiddenSkips => isCi && TestCounts.Count(_tests).Skipped > 0;

    /// <summary>Minutes and seconds, as in 12:05.</summary>
    public static string Format(TimeSpan duration) => $"{(int)duration.TotalMinutes}:{duration.Seconds:00}";

    /// <summary>Where the time went. Tests run side by side, so the sums can be longer than the run.</summary>
    public IEnumerable<string> Durations() =>
    [
        "time in the tests of each feature, added up:",
        .. SumDurations(test => Features.FindForClass(TestResult.ClassOf(test.Name)) ?? "(no folder)"),
        "slowest classes:",
        .. SumDurations(test => TestResult.ClassOf(test.Name)).Take(SlowestClasses),
    ];

    /// <summary>Failures and skips come last, where a log that was cut still has them, and then the counts.</summary>
    public IEnumerable<string> Conclusion()
    {
        var failed = results.SelectMany(result => result.Failed).ToList();
        var flaky = results.SelectMany(result => result.Flaky).ToList();
        foreach (var test in failed.Take(MaxReasons).Concat(flaky))
            yield return $"{test.Name}\n{test.Reason}";
        foreach (var test in failed)
            yield return $"failed: {test.Name}";
        foreach (var test in flaky)
            yield return $"flaky: {test.Name}";
        foreach (var skipped in _tests.Where(test => test.Outcome == TestOutcome.Skipped).GroupBy(test => test.Reason))
        {
            var classes = Amounts.List(skipped.Select(test => TestResult.ClassOf(test.Name)).Distinct());
            yield return $"skipped: {Amounts.Count(skipped.Count(), "test")} in {classes}: {skipped.Key}";
        }

        if (HasForbiddenSkips)
            yield return "With CI=true, a skipped test is a failure.";
        yield return TestCounts.Count(_tests).ToString();
    }

    private IEnumerable<string> SumDurations(Func<TestResult, string> key) => _tests
        .AggregateBy(key, TimeSpan.Zero, (sum, test) => sum + test.Took)
        .Where(pair => pair.Value >= TimeSpan.FromSeconds(1))
        .OrderByDescending(pair => pair.Value)
        .Select(pair => $"{Format(pair.Value),8} {pair.Key}");
}

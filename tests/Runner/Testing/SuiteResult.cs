namespace RedisInfra.Runner.Testing;

/// <summary>The results of one run of a suite.</summary>
/// <param name="Suite">The suite.</param>
/// <param name="Tests">Every test that ran or was skipped.</param>
internal sealed record SuiteResult(Suite Suite, IReadOnlyList<TestResult> Tests)
{
    /// <summary>Why tests may be missing that should have run; null when none is.</summary>
    public string? Obstacle { get; private init; }

    /// <summary>The failures of tests that passed when they ran again.</summary>
    public IReadOnlyList<TestResult> Flaky { get; private init; } = [];

    /// <summary>The failed tests that get a second try. Unit tests never do.</summary>
    public IReadOnlyList<TestResult> ToRunAgain =>
        Obstacle is null && Suite != Suite.Unit ? [.. Tests.Where(test => test.MayRunAgain)] : [];

    public IEnumerable<TestResult> Failed => Tests.Where(test => test.Outcome == TestOutcome.Failed);

    /// <summary>Adds a failure, because not all tests ran.</summary>
    public SuiteResult WithObstacle(string obstacle, string details = "")
    {
        var failure = new TestResult($"{Suite.Name}: {obstacle}", TestOutcome.Failed, TimeSpan.Zero)
        {
            Reason = details,
        };
        return this with { Tests = [.. Tests, failure], Obstacle = obstacle };
    }

    /// <summary>Replaces the results of the tests that ran once more.</summary>
    public SuiteResult WithSecondTry(SuiteResult again)
    {
        var names = again.Tests.Select(test => test.Name).ToHashSet();
        var passed = again.Tests.Where(test => test.Outcome == TestOutcome.Passed).Select(test => test.Name);
        return this with
        {
            Tests = [.. Tests.Where(test => !names.Contains(test.Name)), .. again.Tests],
            Flaky = [.. Failed.IntersectBy(passed, test => test.Name)],
        };
    }
}

namespace RedisInfra.Runner.Testing;

/// <summary>What came of a project's tests.</summary>
/// <param name="Project">Its name.</param>
/// <param name="Tests">Every test that ran or was skipped.</param>
/// <param name="Scenarios">What they ran of the scenarios: see <see cref="ScenarioTable"/>.</param>
internal sealed record ProjectResult(
    string Project, IReadOnlyList<TestResult> Tests, IReadOnlyList<string> Scenarios)
{
    /// <summary>Why tests may be missing that should have run; null when none is.</summary>
    public string? Obstacle { get; private init; }

    /// <summary>The failures of tests that passed when they ran again.</summary>
    public IReadOnlyList<TestResult> Flaky { get; private init; } = [];

    /// <summary>The lines of RedisInfra, if coverage was measured.</summary>
    public IReadOnlyList<Coverage.Line> Lines { get; init; } = [];

    /// <summary>The failed tests that get a second try. Unit tests never do.</summary>
    public IReadOnlyList<TestResult> ToRunAgain =>
        Obstacle is null && !TestGroup.IsUnit(Project) ? [.. Tests.Where(test => test.MayRunAgain)] : [];

    public IEnumerable<TestResult> Failed => Tests.Where(test => test.Outcome == TestOutcome.Failed);

    /// <summary>The same, and a failure more: not all tests ran.</summary>
    public ProjectResult With(string obstacle) => this with
    {
        Tests = [.. Tests, new TestResult($"{Project}: {obstacle}", TestOutcome.Failed, TimeSpan.Zero)],
        Obstacle = obstacle,
    };

    /// <summary>After some failed tests ran once more: what came of them then counts.</summary>
    public ProjectResult With(ProjectResult again)
    {
        var names = again.Tests.Select(test => test.Name).ToHashSet();
        var passed = again.Tests.Where(test => test.Outcome == TestOutcome.Passed).Select(test => test.Name);
        return this with
        {
            Tests = [.. Tests.Where(test => !names.Contains(test.Name)), .. again.Tests],
            Scenarios = [.. Scenarios, .. again.Scenarios],
            Flaky = [.. Failed.IntersectBy(passed, test => test.Name)],
        };
    }
}

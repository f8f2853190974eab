using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Runner;

public class SuiteResultTests
{
    [Fact]
    public void WithSecondTry_Always_CountsTheSecondTryAndNamesWhoPassedIt()
    {
        var first = Results(("A", TestOutcome.Passed), ("B", TestOutcome.Failed), ("C", TestOutcome.Failed));

        var both = first.WithSecondTry(Results(("B", TestOutcome.Passed), ("C", TestOutcome.Failed)));

        Assert.Equal("2 passed, 1 failed, 0 skipped", TestCounts.Count(both.Tests).ToString());
        Assert.Equal("B", Assert.Single(both.Flaky).Name);
        Assert.Equal("C", Assert.Single(both.Failed).Name);
    }

    [Fact]
    public void WithObstacle_Always_AddsAFailure()
    {
        var result = Results(("A", TestOutcome.Passed)).WithObstacle("the run was aborted");
        Assert.Equal("Redis tests: the run was aborted", Assert.Single(result.Failed).Name);
    }

    [Theory]
    [InlineData("Redis tests", "RedisInfra.Tests.TimeLimitException : a write took 21 s", true)]
    [InlineData("lab tests", "RedisInfra.Tests.SurroundingsException : the lab didn't answer", true)]
    [InlineData("unit tests", "RedisInfra.Tests.TimeLimitException : planning took 2 s", false)]
    [InlineData("lab tests", "Assert.Empty() Failure: Collection was not empty", false)]
    [InlineData("lab tests", "not within 300 s: every key, from pods that are all new", false)]
    [InlineData("Redis tests", "System.OperationCanceledException : The operation was canceled.", false)]
    [InlineData("Redis tests", "System.AggregateException : lost\nRedisInfra.Tests.TimeLimitException : late", false)]
    public void ToRunAgain_OnlyHasTimeLimitsAndSurroundings(string suiteName, string reason, bool runsAgain)
    {
        var failed = new TestResult("A", TestOutcome.Failed, TimeSpan.Zero) { Reason = reason };
        var suite = new[] { Suite.Unit, Suite.Redis, Suite.Lab }.Single(candidate => candidate.Name == suiteName);
        Assert.Equal(runsAgain, new SuiteResult(suite, [failed]).ToRunAgain.Contains(failed));
    }

    private static SuiteResult Results(params (string Name, TestOutcome Outcome)[] tests) =>
        new(Suite.Redis, [.. tests.Select(test => new TestResult(test.Name, test.Outcome, TimeSpan.Zero))]);
}

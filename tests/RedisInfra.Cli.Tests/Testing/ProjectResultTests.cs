using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class ProjectResultTests
{
    [Fact]
    public void With_TheFailedAgain_CountsTheSecondTryAndNamesWhoPassedIt()
    {
        var first = Of(("A", TestOutcome.Passed), ("B", TestOutcome.Failed), ("C", TestOutcome.Failed));

        var both = first.With(Of(("B", TestOutcome.Passed), ("C", TestOutcome.Failed)));

        Assert.Equal("2 passed, 1 failed, 0 skipped", TestCounts.Of(both.Tests).ToString());
        Assert.Equal("B", Assert.Single(both.Flaky).Name);
        Assert.Equal("C", Assert.Single(both.Failed).Name);
    }

    [Fact]
    public void With_AnObstacle_IsAFailureMore()
    {
        var result = Of(("A", TestOutcome.Passed)).With("the run broke off");
        Assert.Equal("Some.Tests: the run broke off", Assert.Single(result.Failed).Name);
    }

    [Theory]
    [InlineData("Redis.Tests", "RedisInfra.Tests.TimeLimitException : a write took 21 s", true)]
    [InlineData("Kubernetes.Tests", "RedisInfra.Tests.SurroundingsException : the lab didn't answer", true)]
    [InlineData("RedisInfra.Model.Tests", "RedisInfra.Tests.TimeLimitException : planning took 2 s", false)]
    [InlineData("Kubernetes.Tests", "Assert.Empty() Failure: Collection was not empty", false)]
    [InlineData("Kubernetes.Tests", "not within 300 s: every key, from pods that are all new", false)]
    [InlineData("Redis.Tests", "System.OperationCanceledException : The operation was canceled.", false)]
    [InlineData("Redis.Tests", "System.AggregateException : lost\nRedisInfra.Tests.TimeLimitException : late", false)]
    public void ToRunAgain_OnlyHasTimeLimitsAndSurroundings(string project, string reason, bool runsAgain)
    {
        var failed = new TestResult("A", TestOutcome.Failed, TimeSpan.Zero) { Reason = reason };
        Assert.Equal(runsAgain, new ProjectResult(project, [failed], []).ToRunAgain.Contains(failed));
    }

    private static ProjectResult Of(params (string Name, TestOutcome Outcome)[] tests) =>
        new("Some.Tests", [.. tests.Select(test => new TestResult(test.Name, test.Outcome, TimeSpan.Zero))], []);
}

using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Runner;

public class TestReportTests
{
    private static readonly TestResult s_passed =
        new("Redis.Tests.Twemproxy.MoveTests.Run(share: 0.5)", TestOutcome.Passed, TimeSpan.FromSeconds(65));

    [Fact]
    public void Durations_Always_AreAddedUpByFeatureAndByClass()
    {
        var report = new TestReport([new(Suite.Redis, [s_passed, s_passed])], isCi: false);

        Assert.Contains("    2:10 twemproxy", report.Durations());
        Assert.Contains("    2:10 Redis.Tests.Twemproxy.MoveTests", report.Durations());
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void HasPassed_ASkippedTest_IsFalseOnlyInCi(bool isCi, bool hasPassed)
    {
        var skipped = TestResult.Skipped(s_passed.Name, "No server.");
        var report = new TestReport([new(Suite.Redis, [s_passed, skipped])], isCi);

        Assert.Contains("skipped: 1 test in Redis.Tests.Twemproxy.MoveTests: No server.", report.Conclusion());
        Assert.Equal(hasPassed, report.HasPassed);
        Assert.Equal("1 passed, 0 failed, 1 skipped", report.Conclusion().Last());
    }

    [Fact]
    public void HasPassed_NoTestRan_IsFalse() => Assert.False(new TestReport([], isCi: false).HasPassed);

    [Fact]
    public void Progress_AFailure_IsPrintedAtOnceWithItsMessage()
    {
        var printed = new List<string>();
        var progress = new TestProgress(Suite.Redis, printed.Add, TimeProvider.System);
        string[] failure = ["  Failed A.B.C(x: 1) [2 s]", "  Error Message:", "   1 isn't 2"];
        string[] output = ["  Passed A.B.A [1 ms]", .. failure, "[xUnit.net 00:01] more", "  Passed A.B.D [1 ms]"];

        Array.ForEach(output, progress.Read);

        Assert.Equal(failure, printed);
    }
}

using RedisInfra.Contract.Pods;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>A replica's clock is compared with its master's clock, which is read at another moment.</summary>
public sealed class ClockRulesTests
{
    private const long MasterSeconds = 1_800_000_000;

    private readonly TestDeployment _cache = new(replicas: 2);

    [Theory]
    [InlineData(3600, 0, "1 h 0 min ahead of")]
    [InlineData(32, 0, "32.0 s ahead of")]
    [InlineData(-32, 0, "32.0 s behind")]
    [InlineData(100, 60, "ahead of")]
    public void Evaluate_ClocksDiffer_IsAtRisk(int leadSeconds, int askedSecondsLater, string text)
    {
        ReportMaster();
        Report(1, $"role:slave\nmaster_replid:a\n{Clock(leadSeconds)}", askedSecondsLater);

        _cache.AssertFindings("RI4963 AtRisk Warn cache-1");
        Assert.Contains(text, $"{_cache.Evaluate().Findings[0]}");
    }

    [Theory]
    [InlineData(30, 0)]
    [InlineData(-30, 0)]
    [InlineData(60, 60)]
    [InlineData(-60, -60)]
    public void Evaluate_TheTimeBetweenTheAnswersExplainsTheLead_IsOk(int leadSeconds, int askedSecondsLater)
    {
        ReportMaster();
        Report(1, $"role:slave\nmaster_replid:a\n{Clock(leadSeconds)}", askedSecondsLater);

        _cache.AssertFindings();
    }

    [Theory]
    [InlineData("master_replid:a")]
    [InlineData("master_replid:other\nserver_time_usec:1")]
    public void Evaluate_ReplicaReportsNoTimeOrHasAnotherMaster_IsOk(string fields)
    {
        ReportMaster();
        Report(1, $"role:slave\n{fields}", askedSecondsLater: 0);

        _cache.AssertFindings();
    }

    private static string Clock(int leadSeconds) => $"server_time_usec:{(MasterSeconds + leadSeconds) * 1_000_000}";

    private void ReportMaster() => Report(0, $"role:master\nmaster_replid:a\n{Clock(0)}", askedSecondsLater: 0);

    /// <summary>Each answer takes a second.</summary>
    private void Report(int ordinal, string info, int askedSecondsLater)
    {
        var askedAt = TimeSpan.FromSeconds(100 + askedSecondsLater);
        _cache.ChangePod(ordinal, pod => pod with
        {
            Agent = TestDeployment.Reply(new HealthReport { Info = info }),
            AgentTimes = (askedAt, askedAt + TimeSpan.FromSeconds(1)),
        });
    }
}

using RedisInfra.Contract.Events;

namespace RedisInfra.Components.Tests.Monitoring;

public class FailoverAlertsTests
{
    private const string Often = "RedisFailsOverOften";

    private static readonly MonitoredServers s_cluster = new(6, Masters: 3, IsCluster: true, IsPersistent: true);

    [Fact]
    public void Alerts_WithoutReplicas_AreNone() =>
        Assert.Empty(FailoverAlerts.Create("a", "prod", s_cluster with { Members = 3 }));

    /// <summary>Each pod has one value a minute, in promtool's notation, where "_" is a missing value.</summary>
    [ProgramTheory(Promtool.Program)]
    [Trait("Category", "Default")]
    [InlineData("RedisFailover", 31, 0, "a-0-1=0x99")]
    [InlineData("RedisFailover", 31, 1, "a-0-1=_x30 1790x60")]
    [InlineData("RedisFailover", 40, 1, "a-0-1=_x30 1790 stale")]
    [InlineData("RedisFailover", 46, 0, "a-0-1=_x30 1790x60")]
    [InlineData(Often, 55, 1, "a-0-1=_x30 1790x9 0x9 2990x60", "a-0-0=_x40 2390 stale")]
    [InlineData(Often, 95, 0, "a-0-1=_x30 1790x19 2990x60", "a-0-0=_x40 2390x60")]
    [InlineData(Often, 55, 0, "a-0-1=_x30 1790x60", "a-0-0=_x40 2390x60")]
    [InlineData(Often, 35, 0, "a-0-1=_x30 1790x60", "a-1-1=_x30 1790x60", "a-2-1=_x30 1790x60")]
    public Task Alert_ForTheTimesOfFailovers_FiresAsOftenAsExpected(
        string name, int minute, int expected, params string[] pods)
    {
        var alert = FailoverAlerts.Create("a", "prod", s_cluster).Single(rule => rule.Name == name);

        var series = pods.Select(pod => pod.Split('=')).Select(pod => new
        {
            series = $"{AgentMetrics.LastFailover}{{namespace=\"prod\",job=\"a-agents\",pod=\"{pod[0]}\"}}",
            values = pod[1],
        });
        var query = new
        {
            expr = $"count({alert.Expression}) or vector(0)",
            eval_time = $"{minute}m",
            exp_samples = new[] { new { labels = "{}", value = expected } },
        };
        var test = new { interval = "1m", input_series = series, promql_expr_test = new[] { query } };
        return Promtool.TestAsync(groups: [], [test]);
    }
}

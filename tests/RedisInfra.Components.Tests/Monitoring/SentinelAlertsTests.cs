namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts only use metrics that a Sentinel's exporter publishes.</summary>
public sealed class SentinelAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"cache-sentinel-metrics\"}";

    [Fact]
    public void Create_Sentinels_UsesPublishedMetrics() => Assert.All(
        SentinelAlerts.Create("cache", "prod", Series, 2), rule => PromQl.Check(rule.Expression));

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Sentinels_IsReadByPrometheus() =>
        Promtool.CheckAsync(SentinelAlerts.Create("cache", "prod", Series, 2));
}

using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts and panels only use metrics that a Sentinel's exporter publishes.</summary>
public sealed class SentinelAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"cache-sentinel-metrics\"}";

    /// <summary>The metrics that a redis_exporter with our ACL permissions has published for a Sentinel.</summary>
    private static readonly HashSet<string> s_published =
        [.. File.ReadAllLines(Path.Combine(Snapshots.TestFolder, "Texts", "sentinel-metrics.txt")), "up"];

    [Fact]
    public void Create_Sentinels_UsesPublishedMetrics() => Assert.All(
        SentinelAlerts.Create("cache", "prod", Series, 2), rule => PromQl.Check(rule.Expression, s_published));

    [Fact]
    public void Panels_Sentinels_UsePublishedMetrics() => Assert.All(
        SentinelPanels.Create(Series).SelectMany(panel => panel.Queries),
        query => PromQl.Check(query.Expression, s_published));

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Sentinels_IsReadByPrometheus() =>
        Promtool.CheckAsync(SentinelAlerts.Create("cache", "prod", Series, 2));
}

using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts and panels are about figures that a Sentinel's exporter has.</summary>
public sealed class SentinelAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"cache-sentinel-metrics\"}";

    /// <summary>What a redis_exporter told of a Sentinel with the rights that it has here.</summary>
    private static readonly HashSet<string> s_told =
        [.. File.ReadAllLines(Path.Combine(Snapshots.TestFolder, "Texts", "sentinel-metrics.txt")), "up"];

    [Fact]
    public void Of_Sentinels_UsesFiguresThatAnExporterTells() => Assert.All(
        SentinelAlerts.Create("cache", "prod", Series, 2), rule => PromQl.Check(rule.Expression, s_told));

    [Fact]
    public void Panels_Sentinels_UseFiguresThatAnExporterTells() => Assert.All(
        SentinelPanels.Create(Series).SelectMany(panel => panel.Queries),
        query => PromQl.Check(query.Expression, s_told));

    [PromtoolFact]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Sentinels_IsReadByPrometheus() =>
        Promtool.CheckAsync(SentinelAlerts.Create("cache", "prod", Series, 2));
}

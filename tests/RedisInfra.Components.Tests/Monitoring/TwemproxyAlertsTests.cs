using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts and panels only use metrics that the proxies' exporter publishes.</summary>
public sealed class TwemproxyAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"cache-proxy-metrics\"}";

    /// <summary>The metrics that the exporter has published for nutcracker 0.5, and the agent's own metric.</summary>
    private static readonly HashSet<string> s_published =
    [
        .. File.ReadAllLines(Path.Combine(Snapshots.TestFolder, "Texts", "nutcracker-metrics.txt")), "up",
        "redisinfra_proxy_kills_total",
    ];

    [Fact]
    public void Create_Proxies_UsesPublishedMetrics() => Assert.All(
        TwemproxyAlerts.Create("cache", "prod", Series, 2, ejects: true),
        rule => PromQl.Check(rule.Expression, s_published));

    [Fact]
    public void Panels_Proxies_UsePublishedMetrics() => Assert.All(
        TwemproxyPanels.Create(Series).SelectMany(panel => panel.Queries),
        query => PromQl.Check(query.Expression, s_published));

    [Fact]
    public void Create_NoEjection_HasNoAlertOnIt()
    {
        static IEnumerable<string> Names(bool ejects) =>
            TwemproxyAlerts.Create("cache", "prod", Series, 2, ejects).Select(rule => rule.Name);

        Assert.Equal(["TwemproxyShardLeftOut"], Names(true).Except(Names(false)));
    }

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Proxies_IsReadByPrometheus() =>
        Promtool.CheckAsync(TwemproxyAlerts.Create("cache", "prod", Series, 2, ejects: true));
}

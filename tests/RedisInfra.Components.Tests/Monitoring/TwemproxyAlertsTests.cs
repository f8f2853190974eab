namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts only use metrics that the proxies' exporter publishes.</summary>
public sealed class TwemproxyAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"cache-proxy-metrics\"}";

    [Fact]
    public void Create_Proxies_UsesPublishedMetrics() => Assert.All(
        TwemproxyAlerts.Create("cache", "prod", Series, 2, ejects: true),
        rule => PromQl.Check(rule.Expression));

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

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts only use metrics that are published.</summary>
public sealed class RedisAlertsTests
{
    private static readonly MonitoredServers s_all = new(6, IsCluster: true, HasReplicas: true, IsPersistent: true);

    [Fact]
    public void Create_Everything_UsesPublishedMetrics() =>
        Assert.All(RedisAlerts.Create("cache", "prod", s_all), rule => PromQl.Check(rule.Expression));

    [Fact]
    public void Create_SingleCache_HasOnlyTheBasicAlerts() => Assert.Equal(
        [
            "RedisDown", "RedisNotScraped", "RedisMembersMissing", "RedisMemoryNearlyFull", "RedisRefusesWrites",
            "RedisRejectedConnections",
        ],
        RedisAlerts.Create("cache", "prod", new MonitoredServers(1, false, false, false)).Select(rule => rule.Name));

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Everything_IsReadByPrometheus() =>
        Promtool.CheckAsync(MonitoringSpec.Servers("cache", s_all, route: null!).Alerts("prod"));
}

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts only use metrics that ZooKeeper publishes.</summary>
public sealed class ZookeeperAlertsTests
{
    private const string Series = "{namespace=\"prod\",job=\"zk-metrics\"}";

    [Fact]
    public void Create_Ensemble_UsesPublishedMetrics() => Assert.All(
        ZookeeperAlerts.Create("zk", "prod", Series, 3), rule => PromQl.Check(rule.Expression));

    [Fact]
    public void Create_OneServer_HasNoAlertOnFollowers()
    {
        var names = ZookeeperAlerts.Create("zk", "prod", Series, 1).Select(rule => rule.Name).ToList();

        Assert.DoesNotContain("ZookeeperFollowersMissing", names);
        Assert.Contains("ZookeeperNoLeader", names);
        Assert.Contains(
            "ZookeeperFollowersMissing", ZookeeperAlerts.Create("zk", "prod", Series, 3).Select(rule => rule.Name));
    }

    [Fact]
    public void Create_Ensemble_AlertsOnSeveralLeaders() => Assert.Contains(
        ZookeeperAlerts.Create("zk", "prod", Series, 3),
        rule => rule.Expression == $"count(leader_uptime{Series} > 0) > 1");

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task PrometheusRule_Ensemble_IsReadByPrometheus() =>
        Promtool.CheckAsync(ZookeeperAlerts.Create("zk", "prod", Series, 3));
}

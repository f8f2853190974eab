using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Alerts and dashboards only use metrics that are published.</summary>
public sealed class RedisAlertsTests
{
    private static readonly MonitoredServers s_all = new(6, IsCluster: true, HasReplicas: true, IsPersistent: true);

    /// <summary>
    /// The metrics that a redis_exporter with our ACL permissions has published for a master and its replica, and the
    /// metrics of the agents.
    /// </summary>
    private static readonly HashSet<string> s_published =
    [
        .. File.ReadAllLines(Path.Combine(Snapshots.TestFolder, "Texts", "exporter-metrics.txt")), "up",
        GuardMetrics.Used, GuardMetrics.Threshold, GuardMetrics.Limit, GuardMetrics.SlowedSeconds,
        AgentMetrics.Failovers, AgentMetrics.Switchovers,
    ];

    [Fact]
    public void Create_Everything_UsesPublishedMetrics() =>
        Assert.All(RedisAlerts.Create("cache", "prod", s_all), rule => PromQl.Check(rule.Expression, s_published));

    [Fact]
    public void Dashboard_Everything_UsesPublishedMetrics()
    {
        var watched = MonitoringSpec.Servers("cache", s_all, route: null!);
        var panels = JsonNode.Parse(Dashboard.Render("cache", "prod", watched))!["panels"]!
            .AsArray();

        Assert.Equal(panels.Count, panels.Select(panel => (int)panel!["id"]!).Distinct().Count());
        Assert.All(
            panels.SelectMany(panel => panel!["targets"]!.AsArray()),
            target => PromQl.Check((string)target!["expr"]!, s_published));
    }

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

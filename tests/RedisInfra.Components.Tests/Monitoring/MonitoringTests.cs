using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Monitoring;
using static RedisInfra.Components.Tests.Harness.MonitoredTopologies;

namespace RedisInfra.Components.Tests.Monitoring;

public sealed class MonitoringTests
{
    [Theory]
    [InlineData("cluster", "ServiceMonitor cache")]
    [InlineData("standalone", "ServiceMonitor cache")]
    [InlineData("sentinel", "ServiceMonitor cache", "ServiceMonitor cache-sentinel")]
    [InlineData("twemproxy", "ServiceMonitor cache", "ServiceMonitor cache-proxy")]
    public async Task Declare_Monitored_WatchesEveryServer(string what, params string[] monitors)
    {
        var run = await ClusterRun.OfAsync(() => Declare(what, new RedisMonitoringArgs()));

        Assert.Equal(
            [.. monitors, "PrometheusRule cache"],
            ObjectsOf(run).Select(value => $"{(string)value["kind"]!} {(string)value["metadata"]!["name"]!}"));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("standalone")]
    [InlineData("twemproxy")]
    public async Task Declare_NotMonitored_HasNoneOfIt(string what)
    {
        var run = await ClusterRun.OfAsync(() => Declare(what, null));

        Assert.DoesNotContain(run.Mocks.Requests, request => request.Type == "redisinfra:index:MonitoringObjects");
        Assert.DoesNotContain(run.Mocks.Requests, request => request.Name!.Contains("exporter"));
    }

    [Fact]
    public async Task Declare_WithoutAlerts_LeavesThemOut()
    {
        var run = await ClusterRun.OfAsync(() => Declare("cluster", new RedisMonitoringArgs { Alerts = false }));

        Assert.Equal("ServiceMonitor", (string)Assert.Single(ObjectsOf(run))["kind"]!);
    }

    [Fact]
    public async Task Check_EverythingWrong_ReportsAllAtOnce()
    {
        var found = new Violations("a component");
        MonitoringRules.Check(
            new RedisMonitoringArgs
            {
                Image = "redis_exporter",
                Resources = { Memory = "1Mi" },
                Namespace = "Over There",
                Interval = TimeSpan.FromMinutes(10),
                Labels = { ["release"] = "-" },
                DisabledAlerts = ["RedisFailOver", "Everything", "ZookeeperSlow"],
                AlertLabels = { ["severity"] = "page", ["my-team"] = "shop", ["owner"] = "{{ .x", ["tier"] = "a b" },
            },
            found);

        Snapshots.CheckText("monitoring-everything-wrong", string.Join('\n', await found.AllAsync()));
    }

    private static List<JsonObject> ObjectsOf(ClusterRun run) =>
        [.. run.Mocks.SpecOf<MonitoringObjectsSpec>("cache-monitoring").Objects];
}

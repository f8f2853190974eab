using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

public sealed class MonitoringTests
{
    [Theory]
    [InlineData("cluster")]
    [InlineData("standalone")]
    public async Task Read_NoKey_MonitorsNothing(string topology) =>
        Assert.Null(await Args($$"""{ "a": { "topology": "{{topology}}" } }"""));

    [Theory]
    [InlineData("cluster")]
    [InlineData("standalone")]
    public async Task Read_EmptyKey_MonitorsEverything(string topology)
    {
        var args = (await Args($$"""{ "a": { "topology": "{{topology}}", "monitoring": {} } }"""))!;

        Assert.Equal((true, true, false), (args.Alerts, args.Dashboard, args.Required));
        Assert.Null(args.Namespace);
    }

    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = (await Args("""
            { "a": { "monitoring": {
                "image": "registry.example/redis_exporter:v1.92.1", "resources": { "memory": "32Mi", "cpu": "10m" },
                "namespace": "watching", "labels": { "release": "prometheus" }, "interval": "15s", "alerts": false,
                "dashboard": true, "dashboardNamespace": "grafana", "dashboardLabels": { "dashboards": 1 },
                "required": true } } }
            """))!;

        Assert.Equal((false, true, true), (args.Alerts, args.Dashboard, args.Required));
        Assert.NotNull(args.Namespace);
        Assert.NotNull(args.DashboardNamespace);
        Assert.Equal("registry.example/redis_exporter:v1.92.1", await Inputs.KnownAsync(args!.Image));
        Assert.Equal(
            ("watching", "grafana"),
            (await Inputs.KnownAsync(args.Namespace), await Inputs.KnownAsync(args.DashboardNamespace)));
        Assert.Equal(TimeSpan.FromSeconds(15), args.Interval);
        Assert.Equal("release=prometheus", await Inputs.KnownAsync<string>(Inputs.Text(args.Labels)));
        Assert.Equal("dashboards=1", await Inputs.KnownAsync<string>(Inputs.Text(args.DashboardLabels)));
    }

    [Fact]
    public async Task Read_SitesImage_IsTaken()
    {
        var args = await Args("""{ "a": { "monitoring": {} } }""", """{ "redisExporter": "registry.example/e:1" }""");

        Assert.Equal("registry.example/e:1", await Inputs.KnownAsync(args!.Image));
    }

    private static async Task<RedisMonitoringArgs?> Args(string redis, string? images = null) =>
        ((dynamic)Assert.Single(await Stack.ReadAsync(redis, images)).Args).Monitoring;
}

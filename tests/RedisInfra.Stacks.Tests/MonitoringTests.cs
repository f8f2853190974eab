using Pulumi;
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

        Assert.Equal((true, false), (args.Alerts, args.Required));
        Assert.Null(args.Namespace);
    }

    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = (await Args("""
            { "a": { "monitoring": {
                "image": "registry.example/redis_exporter:v1.92.1", "resources": { "memory": "32Mi", "cpu": "10m" },
                "namespace": "watching", "labels": { "release": "prometheus" }, "interval": "15s", "alerts": false,
                "required": true } } }
            """))!;

        Assert.Equal((false, true), (args.Alerts, args.Required));
        Assert.NotNull(args.Namespace);
        Assert.Equal("registry.example/redis_exporter:v1.92.1", await Inputs.KnownAsync(args!.Image));
        Assert.Equal("watching", await Inputs.KnownAsync(args.Namespace));
        Assert.Equal(TimeSpan.FromSeconds(15), args.Interval);
        Assert.Equal("release=prometheus", await Inputs.KnownAsync<string>(Inputs.Text(args.Labels)));
    }

    [Fact]
    public async Task Read_SettingsOfAlerts_AreTaken()
    {
        var args = (await Args("""
            { "a": { "monitoring": { "disabledAlerts": ["RedisFailover"], "alertLabels": { "team": "shop" } } } }
            """))!;

        var disabled = args.DisabledAlerts.Apply(names => string.Join(' ', names));
        Assert.Equal("RedisFailover", await Inputs.KnownAsync<string>(disabled));
        Assert.Equal("team=shop", await Inputs.KnownAsync<string>(Inputs.Text(args.AlertLabels)));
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

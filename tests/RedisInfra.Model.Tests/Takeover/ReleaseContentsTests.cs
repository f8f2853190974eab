using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Releases;

namespace RedisInfra.Model.Tests.Takeover;

public class ReleaseContentsTests
{
    private static readonly RenderedObject s_web = Rendered("app", "Deployment", "web", "web:1");

    [Fact]
    public void Kind_ServersWithProxyAndExporter_IsOnlyRedis()
    {
        var contents = Contents(Deployed(
            Servers("redis-ha"), Rendered("redis-ha", "Service", "cache"),
            Rendered("redis-ha", "Deployment", "front", "library/haproxy:3", "tools/redis_exporter:1")));

        Assert.Equal(ReleaseKind.OnlyRedis, contents.Kind);
        Assert.Null(contents.RemovalStep);
    }

    [Theory]
    [InlineData("redis", "Deployment", "redis-proxy", "oauth2-proxy:7")]
    [InlineData("redis", "Deployment", "redis-ui", "haproxy/dashboard:1")]
    [InlineData("redis", "StatefulSet", "second-redis", "redis:8")]
    [InlineData("redis", "Database", "redis-users", "")]
    [InlineData("app", "Secret", "payment-keys", "")]
    [InlineData("", "ConfigMap", "settings", "")]
    [InlineData("app/charts/registry", "Deployment", "registry", "registry:2")]
    public void Kind_ChartHasADoubtfulObject_IsOwnTemplates(string chart, string kind, string name, string image)
    {
        var contents = Contents(Deployed(Servers(chart), Rendered(chart, kind, name, image)));

        Assert.Equal(ReleaseKind.OwnTemplates, contents.Kind);
        Assert.Contains($"{kind} {name}", contents.Description);
        Assert.Empty(contents.RedisObjects);
    }

    [Fact]
    public void Kind_ObjectFromTheValues_IsNotOnlyRedis()
    {
        var extra = new RenderedObject("v1", new("Secret", "keys"), "redis/templates/extra-list.yaml");

        Assert.Equal(ReleaseKind.OwnTemplates, Contents(Deployed(Servers("redis"), extra)).Kind);
    }

    [Theory]
    [InlineData("app/charts/cache", "cache.on, global.cache", "cache.on")]
    [InlineData("app/charts/cache", "", null)]
    [InlineData("app/charts/cache", "databases.enabled", null)]
    [InlineData("app/charts/sql/charts/cache", "cache.on", null)]
    public void EnablingValue_OfASubchart_IsOnlyNamedIfItDisablesNothingElse(
        string chart, string condition, string? expected)
    {
        var contents = Contents(Deployed(Servers(chart), s_web) with
        {
            ChartVersion = "1.2.3",
            Dependencies = [new("cache", condition), new("sql", "databases.enabled")],
        });

        Assert.Equal(ReleaseKind.Subchart, contents.Kind);
        Assert.Equal(expected, contents.EnablingValue);
        var command = $"helm -n prod upgrade shop CHART --version 1.2.3 --reuse-values --set {expected}=false";
        Assert.Equal(expected is not null, contents.RemovalStep!.Contains(command));
        var progress = new TakeoverProgress(new("prod"), null, new()) { Releases = [contents] };
        Assert.Contains(contents.RemovalStep, progress.StepAfterSwitch);
    }

    [Theory]
    [InlineData("superseded", "deployed", ReleaseKind.NoRedis)]
    [InlineData("superseded", "uninstalled", ReleaseKind.NoRedis)]
    [InlineData("deployed", "failed", ReleaseKind.Subchart)]
    [InlineData("deployed", "pending-upgrade", ReleaseKind.Subchart)]
    [InlineData("failed", "failed", ReleaseKind.Subchart)]
    public void Kind_NewestRevisionLacksRedis_DependsOnItsStatus(string first, string second, ReleaseKind expected)
    {
        var servers = Servers("app/charts/redis");
        var contents = Contents(new(1, first, [servers, s_web]), new(2, second, [s_web]));

        Assert.Equal(expected, contents.Kind);
        Assert.Equal([servers], contents.RedisObjects);
    }

    [Fact]
    public void Kind_WithoutSecrets_IsUnknown() => Assert.Equal(ReleaseKind.Unknown, Contents().Kind);

    private static ReleaseContents Contents(params ReleaseRevision[] revisions) =>
        new(new("prod", "shop", revisions), [new("StatefulSet", "old")]);

    private static ReleaseRevision Deployed(params RenderedObject[] objects) => new(1, "deployed", objects);

    private static RenderedObject Servers(string chart) => Rendered(chart, "StatefulSet", "old", "redis:8");

    private static RenderedObject Rendered(string chart, string kind, string name, params string[] images) =>
        new("v1", new(kind, name), $"{chart}/templates/all.yaml") { Images = images };
}

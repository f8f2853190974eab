using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>The dashboard is edited by hand. A lab test sends its queries to a real Prometheus.</summary>
public sealed class DashboardTests
{
    private static readonly GrafanaDashboard s_dashboard = new(Path.Combine(Snapshots.TestFolder, "..", ".."));

    [Fact]
    public void Panels_Always_HaveDistinctIds() => Assert.Distinct(s_dashboard.Panels.Select(p => (int)p["id"]!));

    [Fact]
    public void Panels_Always_UseTheSelectedDataSource() => Assert.All(
        s_dashboard.Panels.Where(panel => $"{panel["type"]}" != "row"),
        panel => Assert.Equal("${datasource}", $"{panel["datasource"]?["uid"]}"));

    [Fact]
    public void Queries_Always_UsePublishedMetrics() => Assert.All(s_dashboard.Queries(), PromQl.Check);

    [Fact]
    public void Queries_Always_FollowBothSelectors() => Assert.All(
        s_dashboard.Queries("shop", "orders").SelectMany(query => query.Split('{').Skip(1)),
        selector => Assert.Matches("^namespace=~\"shop\",[^}]*orders", selector));

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task Queries_Always_AreAcceptedByPrometheus()
    {
        var queries = s_dashboard.Queries().Select(query => new { expr = query, eval_time = "0m" });
        var test = new { interval = "1m", promql_expr_test = queries };
        return Promtool.TestAsync(groups: [], [test]);
    }
}

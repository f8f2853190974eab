using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Network;

public sealed class ClosedMetricsTests
{
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Policies_NoClientIsNamed_AcceptNoStranger(string topology)
    {
        var run = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, new RedisMonitoringArgs()));

        var rules = run.Mocks.Requests
            .Where(request => request.Type!.EndsWith(":NetworkPolicy", StringComparison.Ordinal))
            .Select(policy => (IReadOnlyDictionary<string, object>)policy.Inputs["spec"])
            .SelectMany(spec => spec.GetValueOrDefault("ingress") as IEnumerable<object> ?? []).ToList();
        Assert.NotEmpty(rules);
        Assert.All(rules, rule => Assert.Contains("from", ((IReadOnlyDictionary<string, object>)rule).Keys));
    }

    [Fact]
    public void Warn_NoClientIsNamed_GivesTheLineToAdd()
    {
        var warning = Assert.Single(Warnings(new RedisClusterArgs()));
        Assert.Equal("RI2052", warning.Code);
        Assert.Contains("metricsClients: [ { namespace: monitoring } ]", warning.ToString());

        Assert.Empty(Warnings(new RedisClusterArgs { MetricsClients = [new RedisClientArgs()] }));
        Assert.Empty(Warnings(new RedisClusterArgs { NetworkPolicy = false }));
    }

    private static Violations Warnings(RedisClusterArgs args) =>
        ClientRules.WarnOfClosedMetrics("RedisCluster \"cache\"", args);
}

using RedisInfra.Agent.Cluster.Planning;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public sealed class ServiceIpTests
{
    [Theory]
    [InlineData("cache-0-1.cache-nodes.prod.svc.cluster.local", "cache-0-1-ip.prod.svc.cluster.local.")]
    [InlineData("127.0.0.1", null)]
    public void HostOf_Pod_IsTheAbsoluteNameOfItsService(string pod, string? service) =>
        Assert.Equal(service, ServiceIp.HostOf(pod));

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.2")]
    [InlineData("10.0.0.3", "10.0.0.3")]
    [InlineData(null, null)]
    public void Choose_AfterALookup_PrefersItUntilAnotherIpIsMounted(string? mounted, string? announced) =>
        Assert.Equal(announced, ServiceIp.Choose(mounted, new("10.0.0.1", "10.0.0.2")));

    [Fact]
    public void Choose_WithoutDns_IsTheMountedIp() => Assert.Equal("10.0.0.1", ServiceIp.Choose("10.0.0.1", null));

    [Theory]
    [InlineData("10.0.0.1", 0, 300)]
    [InlineData("10.0.0.2", 0, 30)]
    [InlineData("10.0.0.1", 1, 10)]
    [InlineData("10.0.0.1", 13, 60)]
    public void Pause_IsLongestWhileAllIsWell(string resolved, int failures, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), ServiceIp.Pause(new("10.0.0.1", resolved), failures));
}

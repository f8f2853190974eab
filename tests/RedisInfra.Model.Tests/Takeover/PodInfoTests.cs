using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Tests.Takeover;

public class PodInfoTests
{
    [Theory]
    [InlineData("app", "redis", "istio-proxy redis", false)]
    [InlineData("app", "redis", "redis istio-proxy", false)]
    [InlineData("app", "router", "", false)]
    [InlineData("app", "router", "nutcracker", true)]
    [InlineData("app", "router", "istio-proxy twemproxy", true)]
    [InlineData("app", "twemproxy", "exporter main", true)]
    [InlineData("app.kubernetes.io/name", "haproxy", "exporter main", true)]
    [InlineData("app.kubernetes.io/component", "proxy", "exporter main", true)]
    public void IsProxy_LabelsAndContainers_ASidecarAloneDoesNotCount(
        string label, string value, string containers, bool expected)
    {
        var pod = new PodInfo("old-0", new Dictionary<string, string> { [label] = value })
        {
            ContainerNames = containers.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        };

        Assert.Equal(expected, pod.IsProxy);
    }
}

using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Tests.Takeover.Sources;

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

    [Theory]
    [InlineData("ReplicaSet", "shop-abc", "Deployment", "shop")]
    [InlineData("ReplicaSet", "shop-abc-redis-abc", "Deployment", "shop-abc-redis")]
    [InlineData("ReplicaSet", "by-hand", "ReplicaSet", "by-hand")]
    [InlineData("StatefulSet", "shop-abc", "StatefulSet", "shop-abc")]
    public void Workload_WithATemplateHash_IsOnlyADeploymentIfItsReplicaSetEndsWithIt(
        string ownerKind, string ownerName, string kind, string name)
    {
        var labels = new Dictionary<string, string> { ["pod-template-hash"] = "abc" };

        Assert.Equal((kind, name), new PodInfo("old", labels) { Owner = new(ownerKind, ownerName) }.Workload);
    }
}

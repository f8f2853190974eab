using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Takeover;

namespace RedisInfra.Kubernetes.Tests.Takeover;

public sealed class ClientPodsTests
{
    [Fact]
    public void Read_APodWithHostNetwork_HasTheHostsOfItsSettings_ButNotTheAddressOfItsNode()
    {
        var pod = ClientPods.Read(JsonNode.Parse("""
            { "metadata": { "name": "web", "namespace": "far" }, "status": { "podIP": "10.0.0.1" },
              "spec": { "hostNetwork": true, "containers": [ { "name": "web", "args": [ "--host", "cache" ],
                "env": [ { "name": "URL", "value": "redis://old.shop:6379" }, { "name": "PASSWORD" } ] } ] } }
            """)!.AsObject().As<V1Pod>());

        Assert.Equal("far/web", $"{pod}");
        Assert.Equal(["old.shop", "cache"], pod.Hosts);
        Assert.Empty(pod.Ips);
    }
}

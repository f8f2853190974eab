using System.Text.Json.Nodes;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Cli.Tests.Status;

public class StackRecordsTests
{
    private const string Component = "urn:pulumi:dev::redis::redisinfra:index:RedisStandalone::cache";

    [Fact]
    public void Of_ServerWithItsChildren_SaysHowToReachIt()
    {
        var records = StackRecords.From(
        [
            new(Component, DeployedServer.ComponentType, "", []),
            Child("redisinfra:index:Credentials", "access", """
                {
                  "files": { "admin": "sesame" },
                  "kubernetes": { "namespace": "shop", "context": "lab", "kubeconfig": "/kube" }
                }
                """),
            Child("kubernetes:apps/v1:Deployment", "server", """
                {
                  "metadata": { "namespace": "shop" },
                  "spec": { "selector": { "matchLabels": { "b": "2", "a": "1" } } }
                }
                """),
            new("urn:other", "kubernetes:core/v1:Secret", "urn:else", []),
        ]);

        var server = Assert.Single(records.Servers);
        Assert.Equal(("cache", "a=1,b=2", "sesame"), (server.Name, server.Selector, server.Password));
        Assert.Equal(new PodLocation("shop", "lab", "/kube"), server.Pods);
        Assert.Equal("cache.shop.svc:6379", server.Endpoint);
        Assert.DoesNotContain("sesame", server.ToString());
        Assert.False(records.UseCurrentContext);
    }

    [Fact]
    public void Of_ServerThatIsHalfMade_IsLeftOut() =>
        Assert.Empty(StackRecords.From([new(Component, DeployedServer.ComponentType, "", [])]).Servers);

    [Fact]
    public void Of_TopologyOfAPool_HasItsRingWithCompleteHosts()
    {
        var records = StackRecords.From(
        [
            new("urn:t", StackRecords.TopologyType, "", Json("""
                {
                  "kind": "twemproxy", "domain": "data.svc", "password": "sesame", "username": "admin",
                  "kubernetes": { "namespace": "data" },
                  "spec": {
                    "name": "shop/main", "hash": "fnv1a_64", "distribution": "ketama", "hashTag": "{}",
                    "onChange": "move", "proxies": "x=y",
                    "shards": [{ "name": "shop-main-0", "host": "shop-main-0.n", "port": 6379, "weight": 2 }]
                  }
                }
                """)),
        ]);

        var pool = Assert.Single(records.Pools);
        var ring = pool.Spec.Ring;
        Assert.Equal(("shop/main", "main", "x=y"), (pool.Spec.Name, ring.Name, pool.Spec.Proxies));
        Assert.Equal(new RingServer("shop-main-0", "shop-main-0.n.data.svc.", 6379, 2), Assert.Single(ring.Servers));
        Assert.Equal((RingHash.Fnv1aBits64, "{}"), (ring.Hash, ring.HashTag));
        Assert.Equal(("admin", "sesame"), (pool.Access.User, pool.Access.Password));
        Assert.DoesNotContain("sesame", pool.ToString());
        Assert.True(records.UseCurrentContext);
    }

    [Fact]
    public void Of_TopologyOfASet_IsOnlyASet()
    {
        var records = StackRecords.From(
        [
            new("urn:s", StackRecords.TopologyType, "", Json("""
                {
                  "kind": "sentinel", "domain": "data.svc", "kubernetes": { "namespace": "data", "context": "lab" },
                  "spec": {
                    "masterName": "cache", "quorum": 2, "sentinels": [],
                    "members": [{ "name": "cache-0", "endpoint": "cache-0.n:6379" }]
                  }
                }
                """)),
        ]);

        var set = Assert.Single(records.Sentinels);
        Assert.Equal("cache-0.n.data.svc:6379", Assert.Single(set.Spec.Members).Endpoint);
        Assert.Equal(new PodLocation("data", "lab", null), set.Pods);
        Assert.Empty(records.Clusters);
        Assert.False(records.UseCurrentContext);
    }

    private static StateResource Child(string type, string role, string inputs) =>
        new($"urn:{role}", type, Component, Json(inputs));

    private static JsonObject Json(string text) => (JsonObject)JsonNode.Parse(text)!;
}

using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes.Takeover;

namespace RedisInfra.Kubernetes.Tests.Takeover;

public sealed class SourceNamespaceTests
{
    [Fact]
    public void ReadService_OfAChart_HasItsPortsAndManagers_AndKeepsUnknownFieldsOfPorts()
    {
        var service = SourceNamespace.ReadService(JsonNode.Parse("""
            { "metadata": { "name": "old", "ownerReferences": [ { "kind": "Redis", "name": "shop", "uid": "1" } ],
                "annotations": { "argocd.argoproj.io/tracking-id": "x" } },
              "spec": { "type": "NodePort", "clusterIP": "10.1.0.1", "clusterIPs": [ "10.1.0.1" ],
                "selector": { "app": "old" },
                "ports": [ { "name": "tcp", "port": 7000, "targetPort": "redis", "future": 1 }, { "port": 26379 },
                  { "port": 7001, "targetPort": 6380 } ] } }
            """)!.AsObject());

        Assert.Equal([new("tcp", 7000, "redis"), new("", 26379, "26379"), new("", 7001, "6380")], service.Ports);
        Assert.Equal(1, (int?)service.PortManifests[0]["future"]);
        Assert.Equal("old", service.Selector["app"]);
        Assert.Equal(["10.1.0.1"], service.ClusterIps);
        Assert.True(service is { IsExposed: true, IsHeadless: false, IsSynced: true });
        Assert.Equal(new("Redis", "shop", "1"), service.Owner);
    }

    [Fact]
    public void ReadService_ThatATakeoverHasSwitched_IsAnAlias_AndNotSynced()
    {
        var service = SourceNamespace.ReadService(JsonNode.Parse("""
            { "metadata": { "name": "old",
                "annotations": { "argocd.argoproj.io/sync-options": "Prune=false", "redisinfra.io/written": "x" } } }
            """)!.AsObject());

        Assert.True(service is { IsAlias: true, IsSynced: false });
    }

    [Fact]
    public void ReadPod_OfAStatefulSet_HasItsAddressesPortsAndSecrets()
    {
        var pod = SourceNamespace.ReadPod(JsonNode.Parse("""
            { "metadata": { "name": "old-0" },
              "spec": { "hostname": "old-0", "subdomain": "nodes",
                "containers": [ { "image": "redis:7", "ports": [ { "name": "redis", "containerPort": 6379 } ],
                  "env": [ { "name": "A" }, { "valueFrom": { "secretKeyRef": { "name": "auth" } } } ] },
                  { "livenessProbe": { "tcpSocket": { "port": "redis" } } } ],
                "volumes": [ { "name": "access",
                  "secret": { "secretName": "files", "items": [ { "key": "k", "path": "p" } ] } } ] },
              "status": { "podIP": "10.0.0.1", "podIPs": [ { "ip": "10.0.0.1" }, { "ip": "fd00::1" } ] } }
            """)!.As<V1Pod>());

        Assert.Equal(["10.0.0.1", "fd00::1"], pod.Ips);
        Assert.Equal([new("redis", 6379, "")], pod.Ports);
        Assert.Equal(["auth", "files"], pod.Secrets);
        Assert.Equal([("p", "k")], Assert.Single(pod.AccessSecrets).Files);
        Assert.True(pod is { Hostname: "old-0", Subdomain: "nodes", HasTcpLivenessProbe: true, Owner: null });
    }
}

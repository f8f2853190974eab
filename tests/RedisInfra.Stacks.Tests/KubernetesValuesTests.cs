using RedisInfra.Components;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>Keys of <c>pod</c> that are written as in Kubernetes' manifests.</summary>
public sealed class KubernetesValuesTests
{
    [Theory]
    [InlineData("cpu: 500", "The value 500 means 500 cores. Write 500m, or 500000m if you need that many cores.")]
    [InlineData("memory: 32Mi", "Use 64Mi or more.")]
    [InlineData("memory: 512m", "because 512m is half a byte.")]
    public async Task Read_MistakenAmount_GetsTheAdviceThatFitsIt(string amount, string advice)
    {
        var deployments = Stack.DeploymentsOf($"orders: {{ resources: {{ {amount} }} }}");

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => Stack.ReadAsync(deployments));

        Assert.EndsWith(advice, refusal.Message);
    }

    [Fact]
    public async Task Pod_AsInAManifest_IsRead()
    {
        var deployments = await Stack.ReadAsync("""
            { "orders": { "pod": {
              "userId": "none", "gracePeriod": "5m",
              "sidecars": [ {
                "name": "logs", "image": "logs:1", "args": ["-v"], "ports": [ { "containerPort": 80, "hostIP": "::" } ],
                "resources": { "limits": { "cpu": 1 } }, "securityContext": { "capabilities": { "drop": ["ALL"] } },
                "readinessProbe": { "httpGet": { "port": 80 } }, "livenessProbe": { "tcpSocket": { "port": "web" } },
                "env": [ { "name": "A",
                    "valueFrom": { "secretKeyRef": { "name": "a", "key": "b", "optional": true } } } ]
              } ],
              "volumes": [ { "name": "more", "emptyDir": {} } ],
              "affinity": { "nodeAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": { "nodeSelectorTerms": [
                { "matchExpressions": [ { "key": "disk", "operator": "In", "values": ["ssd"] } ] } ] } } }
            } } }
            """);

        var pod = ((RedisClusterArgs)Assert.Single(deployments).Args).Pod;
        Assert.Null(pod.UserId);
        Assert.NotNull(pod.Affinity?.NodeAffinity);
        Assert.NotNull(Assert.Single(pod.Volumes).EmptyDir);
        Assert.Equal("logs:1", await Inputs.KnownAsync(Assert.Single(pod.Sidecars).Image));
    }

    [Fact]
    public async Task Pod_WithMistakes_ReportsAllWithTheirPaths()
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => Stack.ReadAsync("""
            { "orders": { "pod": {
              "sidecars": [ { "name": "agent", "imgae": "a", "ports": [ { "containerPort": "80" } ] },
                  { "image": "a" } ]
            } } }
            """));

        Assert.Equal(
            [
                "RI1101 pod.sidecars[0].imgae", "RI1102 pod.sidecars[0].ports[0].containerPort", "RI2003 pod.sidecars",
                "RI2021 pod.sidecars[1]",
            ],
            refused.Diagnostics
                .Select(found => $"{found.Code} {found.Argument!["redis-infra:redis.orders.".Length..]}").Order());
    }
}

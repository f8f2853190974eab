namespace Lab.Tests.Security;

/// <summary>Who can connect to the pods of each topology, and that these find one another.</summary>
/// <remarks>Beside another stack of all topologies, the small servers get too little CPU to answer in time.</remarks>
[Collection(WholeLabCollection.Name)]
public sealed class NetworkPolicyTests(ProtectedDeployments deployments) : IClassFixture<ProtectedDeployments>
{
    private LabNetwork Network => deployments.Network;

    [LabTheory]
    // No clients are declared: all pods of the namespace. They don't need the ports of the cluster bus and the probes.
    [InlineData("app.kubernetes.io/instance=shards", "6378 6379 16379", "client:6379 other:6379")]
    // Some pods of another namespace.
    [InlineData("app.kubernetes.io/name=redis,app.kubernetes.io/instance=set", "6379", "far-client:6379")]
    [InlineData("app.kubernetes.io/name=redis-sentinel,app.kubernetes.io/instance=set", "26379", "far-client:26379")]
    [InlineData("app.kubernetes.io/name=haproxy", "6379 6380 8404", "far-client:6379 far-client:6380")]
    // A node port is for everyone. Metrics are for some pods of the namespace.
    [InlineData("app.kubernetes.io/instance=alone", "6379", "client:6379 other:6379 far-client:6379 far-other:6379")]
    [InlineData("app.kubernetes.io/instance=alone-exporter", "9121", "client:9121")]
    // Clients only connect to the proxies. Nobody is named who may read their metrics.
    [InlineData("app.kubernetes.io/name=twemproxy", "6378 22121 22222", "client:22121 other:22121")]
    [InlineData("app.kubernetes.io/instance=pool,app.kubernetes.io/name=redis", "6379", "")]
    [InlineData("app.kubernetes.io/instance=pool-twin-0", "6379 26379", "")]
    // All pods of namespaces with a label.
    [InlineData("app.kubernetes.io/name=zookeeper", "2181 2888 3888", "far-client:2181 far-other:2181")]
    public async Task Pod_AcceptsItsClientsOnly(string labels, string ports, string expected) =>
        await Network.OnlyConnectsAsync(
            expected,
            await Network.Near.KubectlAsync("get", "pods", "-l", labels, "-o", "jsonpath={.items[0].status.podIP}"),
            ports);

    [LabTheory]
    [InlineData("client", true)]
    [InlineData("shards-0-0", false)]
    [InlineData("set-0", false)]
    [InlineData("set-sentinel-0", false)]
    [InlineData("zk-0", false)]
    public async Task Pod_OfADeployment_ReachesNoOtherService(string pod, bool reaches) =>
        Assert.Equal(reaches, await Network.ReachesServerAsync(pod));

    [LabFact]
    public async Task NodePort_NoClientsDeclared_IsReachedFromOutside()
    {
        var port = await Network.Near.KubectlAsync(
            "get", "service", "alone", "-o", "jsonpath={.spec.ports[0].nodePort}");

        var (exit, output) = await Lab.RunOutsideAsync(
            "timeout", "5", "bash", "-c", $"exec 3<> /dev/tcp/{Lab.NodeAddress}/{port}");

        Assert.True(exit == 0, output);
    }

    [LabFact]
    public async Task Status_WithPolicies_FindsNothingWrong() => (await deployments.StatusAsync()).Succeeded();
}

namespace Kubernetes.Tests.Preflight;

/// <summary>
/// What the cluster lacks is said before anything is made: <c>up</c> is refused and the namespace stays as it was.
/// </summary>
public sealed class RefusalTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    [LabFact]
    public async Task Up_ClusterLacksSeveralThings_AllAreSaidAndNothingIsMade()
    {
        var port = await TakePortAsync("web");
        using var stack = new StackFolder(place.Name, $$"""
            spread: required, image: "lab/Redis:7.0", storage: { claims: { size: 1Gi, storageClass: fast-ssd } },
            clusterDomain: other.example, replicasPerShard: 3, service: { type: NodePort, nodePort: {{port}} }
            """.ReplaceLineEndings(" "));
        var before = await ObjectsAsync();

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit != 0, output);
        Assert.Matches("RI4602 RedisCluster \"refused\": .* 4 members .* node-a, node-b, node-c", output);
        Assert.Contains(
            "RI4601 RedisCluster \"refused\": Storage.StorageClass = \"fast-ssd\"", output);
        Assert.Matches($"RI4601 RedisCluster \"refused\": Service.NodePort = {port} .* Service web", output);
        Assert.Contains("RI4601 RedisCluster \"refused\": Image = \"lab/Redis:7.0\"", output);
        Assert.Matches("RI4601 RedisCluster \"refused\": ClusterDomain = \"other.example\" .* cluster.local", output);
        Assert.DoesNotContain("RI4606", output);
        Assert.Equal(before, await ObjectsAsync());
    }

    [LabFact]
    public async Task Up_NamespaceToBeMade_IsMadeAndStaysWithWhatIsKept()
    {
        var name = $"{place.Name}-made";
        using var stack = new StackFolder(Lab.Kubeconfig, Lab.Context, name, ("alone", """
            topology: standalone, createNamespace: true, storage: { claims: { size: 1Gi } }, resources: { cpu: 20m }
            """.ReplaceLineEndings(" ")));
        try
        {
            foreach (var verb in new[] { "up", "destroy" })
            {
                var (exit, output) = await stack.RunAsync(verb, "--yes");
                Assert.True(exit == 0, output);
            }

            Assert.Contains("alone-data", await Lab.KubectlAsync("-n", name, "get", "pvc", "-o", "name"));
        }
        finally
        {
            await Lab.TryKubectlAsync("delete", "namespace", name, "--wait=false");
        }
    }

    [LabFact]
    public async Task Preview_NothingIsLacking_NothingIsSaid()
    {
        using var stack = new StackFolder(place.Name, "shards: 3, resources: { cpu: 20m, memory: 128Mi }");
        var before = await ObjectsAsync();

        var (exit, output) = await stack.RunAsync("preview");

        Assert.True(exit == 0, output);
        Assert.DoesNotContain("RI4", output);
        Assert.Equal(before, await ObjectsAsync());
    }

    private async Task<string> TakePortAsync(string service)
    {
        await place.KubectlAsync("create", "service", "nodeport", service, "--tcp=80:80");
        return await place.KubectlAsync("get", "service", service, "-o", "jsonpath={.spec.ports[0].nodePort}");
    }

    private Task<string> ObjectsAsync() => place.KubectlAsync(
        "get", "statefulset,service,configmap,secret,serviceaccount,pvc,pdb,pod", "-o", "name");
}

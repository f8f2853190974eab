namespace Lab.Tests.Preflight;

/// <summary>The preflight with the facts of a real API server. It leaves the namespace as it was.</summary>
public sealed class RefusalTests : ProjectFixture
{
    [LabFact]
    public async Task Up_ClusterLacksSeveralThings_AllAreSaidAndNothingIsMade()
    {
        await Project.KubectlAsync("create", "service", "nodeport", "web", "--tcp=80:80");
        var port = await Project.KubectlAsync("get", "service", "web", "-o", "jsonpath={.spec.ports[0].nodePort}");
        Project.WriteDeployment("orders", $$"""
            topology: cluster
            replicasPerShard: 3
            placement: { spread: required, faultTolerance: none }
            storage: { claims: { size: 1Gi, storageClass: fast-ssd } }
            clusterDomain: other.example
            service: { type: NodePort, nodePort: {{port}} }
            """);

        var output = (await Project.UpAsync()).Failed("Storage.StorageClass = \"fast-ssd\"").Output;

        Assert.Matches("RI4602 .* 4 members .* node-a, node-b, node-c", output);
        Assert.Matches($"RI4601 .* Service.NodePort = {port} .* Service web", output);
        Assert.Matches("RI4601 .* ClusterDomain = \"other.example\" .* cluster.local", output);
        Assert.Equal(["Service/web"], (await Project.ObjectsAsync()).Keys);
    }

    [LabFact]
    public async Task Preview_NothingIsLacking_NothingIsSaid()
    {
        Project.FaultTolerance = null;
        Project.Write();

        Assert.DoesNotContain("RI4", (await Project.RunAsync("preview")).Succeeded().Output);
        Assert.Empty(await Project.ObjectsAsync());
    }
}

namespace Kubernetes.Tests.Preflight;

/// <summary>The preview compares the pods of a new deployment with the real nodes, and with all their pods.</summary>
public sealed class RoomTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    [LabFact]
    public async Task Preview_OneOfTwoDeploymentsIsTooLarge_WarnsAboutItAndPasses()
    {
        using var stack = new StackFolder(
            Lab.Kubeconfig, Lab.Context, place.Name,
            ("large", "topology: cluster, resources: { cpu: 1000000m }"),
            ("small", "topology: standalone, resources: { cpu: 10m, memory: 64Mi }"));

        var (exit, output) = await stack.RunAsync("preview");

        Assert.True(exit == 0, output);
        Assert.Matches(
            "RI4615 RedisCluster \"large\": The nodes have no room for 6 pods: .* too little CPU on 3 nodes", output);
        Assert.DoesNotContain("RI4615 RedisStandalone", output);
        Assert.DoesNotContain("whether the nodes have room", output);
    }
}

namespace Kubernetes.Tests.Preflight;

/// <summary>A deployment with the name of a Helm release, whose Service selects the labels of our pods.</summary>
public sealed class ForeignLabelsTests
{
    private const string Release = "app.kubernetes.io/name=redis,app.kubernetes.io/instance=shop";

    [LabFact]
    public async Task Up_AForeignServiceWouldSelectItsPods_CreatesNothingUntilTheServiceMeansThem()
    {
        await using var project = await CliProject.CreateAsync();
        await project.KubectlAsync("create", "service", "clusterip", "shop-redis", "--tcp=6379");
        await project.KubectlAsync("set", "selector", "service", "shop-redis", Release);
        project.WriteDeployment(
            "shop",
            "topology: standalone\nstorage: { claims: { size: 100Mi } }\nresources: { cpu: 10m, memory: 128Mi }");

        (await project.UpAsync()).Failed("RI4720 ", "selector of Service shop-redis");
        Assert.DoesNotContain("shop", await project.KubectlAsync("get", "configmaps,pods", "-o", "name"));

        await project.KubectlAsync(
            "set", "selector", "service", "shop-redis", $"{Release},app.kubernetes.io/managed-by=redisinfra");
        (await project.UpAsync()).Succeeded();
    }
}

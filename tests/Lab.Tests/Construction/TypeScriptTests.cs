namespace Lab.Tests.Construction;

/// <summary>Components in a program for Node.js, through the provider's Construct.</summary>
public sealed class TypeScriptTests(NodePackages packages) : IClassFixture<NodePackages>
{
    [LabFact]
    public async Task Example_WithASecretInputAndADependentResource_DeploysACluster()
    {
        await using var project = await CliProject.CreateAsync();
        var node = await NodeProject.CreateAsync(project, packages);

        (await node.RunAsync("npx tsc --noEmit && pulumi preview")).Succeeded().Says(" to create");
        var up = (await node.RunAsync("pulumi up --yes --skip-preview")).Succeeded()
            .Says($"orders.{project.Namespace}.svc:6379", "[secret]");

        var password = await project.SecretAsync("orders-auth", "password");
        Assert.Contains($"password={password}", await project.SecretAsync("shop", "redis"));
        Assert.Contains("cluster_state:ok", await project.RedisAsync("orders-0-0", "cluster info"));
        var state = await node.StateAsync();
        Assert.DoesNotContain(password, up.Output + string.Concat(state.SelectMany(resources => resources)));
        Assert.Contains("Topology::", $"{state["Secret shop"].Single()["dependencies"]}");
        Assert.Contains("RandomPassword::orders\"", $"{state["PodFiles orders-auth"].Single()["dependencies"]}");
        (await node.RunAsync("pulumi destroy --yes --skip-preview")).Succeeded();
    }

    [LabFact]
    public async Task Transform_LabelsEveryObject_VolumesGrowWhileThePodsRunAndNoSizeIsTransformed()
    {
        await using var project = await CliProject.CreateAsync();
        var node = await NodeProject.CreateAsync(project, packages, "labels.js");
        (await node.RunAsync("SIZE=100Mi pulumi up --yes --skip-preview")).Succeeded();
        var pods = await project.PodStartsAsync();

        (await node.RunAsync("SIZE=200Mi pulumi up --yes --skip-preview")).Succeeded();
        var resized = await node.RunAsync("SIZE=200Mi REPLICAS=1 pulumi preview");

        Assert.NotNull(await project.GetAsync("StatefulSet", "cache", "apps/v1"));
        Assert.Single(await project.ListAsync("ConfigMap", "team=shop"));
        Assert.Equal(pods, await project.PodStartsAsync());
        Assert.NotEqual(0, resized.Exit);
        resized.Says("RI2015 ", "changes spec.replicas of StatefulSet cache-member");
    }

    [LabFact]
    public async Task Options_OfAComponent_ReachItsResources()
    {
        await using var project = await CliProject.CreateAsync();
        var node = await NodeProject.CreateAsync(project, packages, "options.js");

        (await node.RunAsync("pulumi up --yes --skip-preview")).Succeeded();

        var state = await node.StateAsync();
        var component = state["RedisStandalone cache"].Single();
        Assert.EndsWith("test:index:First::first", $"{component["parent"]}");
        Assert.Contains("ConfigMap::before", $"{component["dependencies"]}");
        Assert.True((bool?)component["protect"]);
        Assert.Contains("pulumi:providers:kubernetes::own::", $"{state["ConfigMap cache-mark"].Single()["provider"]}");
    }
}

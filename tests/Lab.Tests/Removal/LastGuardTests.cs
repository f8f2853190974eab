using Lab.Tests.Cluster;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Removal;

/// <summary>Options of Pulumi that skip a drain, or go on after it, remove no pod with keys.</summary>
public sealed class LastGuardTests
{
    private const string FourShards =
        $"topology: cluster\nshards: 4\nreplicasPerShard: 0\n{Small}\nstorage: {{ ephemeral: {{}} }}";

    [LabFact]
    public async Task Up_TargetSkipsTheDrain_KeepsTheSizeOfTheStatefulSet()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(CliProject.Deployment, $"{FourShards}\nworkload: single");
        (await project.UpAsync()).Succeeded();
        var cluster = new LiveCluster(project);
        await cluster.WriteKeysAsync();
        var pods = await project.PodStartsAsync();

        project.Set("orders.shards", "3");
        (await project.RunAsync("up", "--yes", "--target", "**:StatefulSet::**")).Succeeded();
        project.Set("orders.shards", "4");
        (await project.RunAsync("up", "--yes", "--replace", "**::orders-ips", "--replace", "**::orders-access"))
            .Succeeded();

        (await project.RunAsync("up", "--yes", "--replace", "**:StatefulSet::**")).Refused("RI2015 StatefulSet ");
        (await project.RunAsync("status")).Succeeded();
        Assert.Equal(pods, await project.PodStartsAsync());
        await cluster.HasKeysAsync();
    }

    [LabFact]
    public async Task Up_ContinuesAfterARefusedDrain_KeepsTheShard()
    {
        const string Fill = "EVAL \"for i=1,24000 do redis.call('SET',KEYS[1]..i,string.rep('x',1000)) end\" 1";
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(CliProject.Deployment, FourShards);
        (await project.UpAsync()).Succeeded();
        // One of these hash tags belongs to each shard.
        foreach (var (shard, tag) in "bcda".Index())
            await project.RedisAsync($"orders-{shard}-0", $"{Fill} '{{{tag}}}'");

        project.Set("orders.shards", "3");
        var failed = await project.RunAsync("up", "--yes", "--skip-preview", "--continue-on-error");
        project.Set("orders.shards", "4");
        (await project.UpAsync()).Succeeded();

        foreach (var shard in Enumerable.Range(0, 4))
            Assert.Equal("24000", (await project.RedisAsync($"orders-{shard}-0", "DBSIZE")).Trim());
        failed.Says("RI4673 ");
    }

    [LabFact]
    public async Task Destroy_OfAStatefulSetAlone_LeavesPodsThatUpAdoptsOrDrains()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(CliProject.Deployment, FourShards);
        (await project.UpAsync()).Succeeded();
        var cluster = new LiveCluster(project);
        await cluster.WriteKeysAsync();
        var pods = await project.PodStartsAsync();

        string[] shard = ["--yes", "--target", "**:StatefulSet::orders-shard-3", "--target-dependents"];
        (await project.RunAsync("destroy", shard)).Succeeded();
        (await project.RunAsync("status")).Says("orders-3-0: The pod runs without its StatefulSet");
        (await project.UpAsync()).Succeeded();

        await project.WaitUntilHealthyAsync();
        Assert.Equal(pods, await project.PodStartsAsync());
        await cluster.HasKeysAsync();

        (await project.RunAsync("destroy", shard)).Succeeded();
        project.Set("orders.shards", "3");
        (await project.UpAsync()).Succeeded();

        Assert.Null(await project.GetAsync("Pod", "orders-3-0"));
        await cluster.HasKeysAsync();
        (await project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Empty(await project.ObjectsAsync());
        Assert.Empty(await project.ListAsync("ControllerRevision", apiVersion: "apps/v1"));
    }
}

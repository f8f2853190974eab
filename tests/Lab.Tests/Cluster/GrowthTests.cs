namespace Lab.Tests.Cluster;

/// <summary>The lab test of the quick check: the smallest Redis Cluster gets a shard while a client writes.</summary>
[Trait("Category", "Quick")]
public sealed class GrowthTests : ProjectFixture
{
    [LabFact]
    public async Task Up_AFourthShardWhileAClientWrites_LosesNoWrite()
    {
        var target = $"Kubernetes: context {Lab.Context}, namespace {Project.Namespace}\n";
        var cluster = new LiveCluster(Project);
        Project.Write(replicas: 0);
        (await Project.UpAsync()).Succeeded();
        await using var workload = await Workload.StartAsync(cluster);
        await workload.HasAllKeysAsync(Poll.Healing);

        Project.Write(shards: "4", replicas: 0);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(target, "4,096 slots");

        await cluster.IsEvenAsync(shards: 4, members: 4);
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
        (await Project.RunAsync("status")).Succeeded().Says(target);
    }
}

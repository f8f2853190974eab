namespace Kubernetes.Tests.Storage;

/// <summary>A node with a local disk dies: the claim and the pod of a member are deleted, and both come back empty.
/// </summary>
public sealed class LostDiskTests
{
    private const int Keys = 100;

    [LabFact]
    public async Task Cluster_MemberLosesItsDisk_UpRestoresIt()
    {
        await using var project = await CliProject.CreateAsync();
        project.Write("nodeTimeout: 5s", claims: "size: 100Mi, retentionPolicy: Delete");
        (await project.UpAsync()).Succeeded();
        var cluster = new LiveCluster(project);
        await using (var client = new KeyClient(cluster))
        {
            for (var i = 0; i < Keys; i++)
                await client.SetAsync($"key:{i}", $"{i}");
        }

        await LosesItsDiskAsync((await cluster.ShardAsync(1)).Replica);
        await LosesItsDiskAsync((await cluster.ShardAsync(2)).Master);

        await using var reader = new KeyClient(cluster);
        for (var i = 0; i < Keys; i++)
            Assert.Equal($"{i}", await reader.GetAsync($"key:{i}"));

        async Task LosesItsDiskAsync(string pod)
        {
            await project.LoseDiskAsync(pod);
            (await project.RunAsync("up", "--yes")).Succeeded();
            await cluster.IsWholeAsync(Poll.Healing);
        }
    }

    [LabFact]
    public async Task SentinelSet_MemberLosesItsDisk_FollowsAgain()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("cache", """
            topology: sentinel
            replicasPerShard: 2
            storage: { claims: { size: 100Mi, retentionPolicy: Delete } }
            resources: { cpu: 20m, memory: 64Mi }
            """);
        (await project.UpAsync()).Succeeded();
        var set = new LiveSet(project, "cache");
        await set.FollowAsync(3);
        await using var client = await set.ConnectAsync("cache");
        await client.WriteAsync("key", Keys, Poll.Healing);

        foreach (var pod in (string[])["cache-1", await set.MasterAsync()])
        {
            await project.LoseDiskAsync(pod);
            (await project.RunAsync("up", "--yes")).Succeeded();
            await set.FollowAsync(3);
        }

        await client.HasAllAsync("key", Keys);
    }
}

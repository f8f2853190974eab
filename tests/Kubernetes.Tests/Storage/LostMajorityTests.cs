namespace Kubernetes.Tests.Storage;

/// <summary>Two of three members lose their disks while the only member with the data can't serve.</summary>
public sealed class LostMajorityTests
{
    /// <summary>The delay simulates a large data set: the master needs 90 s to load it.</summary>
    [LabFact]
    public async Task SentinelSet_BothReplicasLoseTheirDisksWhileTheMasterLoads_KeepsEveryKey()
    {
        const int keys = 900;
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("cache", """
            topology: sentinel
            config: { key-load-delay: "100000", loading-process-events-interval-bytes: "1024" }
            storage: { claims: { size: 1Gi, retentionPolicy: Delete } }
            resources: { cpu: 20m, memory: 64Mi }
            """);
        (await project.UpAsync()).Succeeded();
        var set = new LiveSet(project, "cache");
        await set.FollowAsync(3);
        await using (var writer = await set.ConnectAsync("cache"))
            await writer.WriteAsync("key", keys, Poll.Healing);
        var master = await set.MasterAsync();
        await project.RedisAsync(master, "BGREWRITEAOF");
        await Poll.UntilAsync(
            async () => await project.RedisAsync(master, "INFO persistence") is var info
                && info.Contains("aof_rewrite_in_progress:0") && info.Contains("aof_rewrite_scheduled:0"),
            Poll.Healing, () => "the end of the rewrite");
        var replicas = Enumerable.Range(0, 3).Select(index => $"cache-{index}").Where(pod => pod != master).ToList();

        PodFaults.KillProcess(await project.UidAsync(master));
        await Task.WhenAll(replicas.Select(pod => project.LoseDiskAsync(pod)));

        await Poll.UntilAsync(async () => await set.MasterAsync() != "", Poll.Healing * 2, () => "a master");
        Assert.Equal(master, await set.MasterAsync());
        // The replicas would need as long again.
        foreach (var pod in replicas)
            await project.RedisAsync(pod, "CONFIG SET key-load-delay 0");
        await set.FollowAsync(3);
        await using var reader = await set.ConnectAsync("cache");
        await reader.WriteAsync("later", 1, Poll.Healing);
        await reader.HasAllAsync("key", keys);
    }

    [LabFact]
    public async Task Ensemble_TwoServersLoseTheirDisksWhileTheThirdIsAway_WaitsForACopyOfItsFiles()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("zk", $$"""
            topology: zookeeper
            storage: { claims: { size: 100Mi, retentionPolicy: Delete } }
            resources: { cpu: 20m, memory: 256Mi }
            """);
        (await project.UpAsync()).Succeeded();
        await using (var writer = new ZookeeperClient(await project.AddressAsync("zk")))
            await writer.CreateAsync("/kept", "yes");
        await Poll.UntilAsync(
            async () => (await InAsync("zk-2", "grep -rl /kept /log/version-2 || :")).Length > 0, Poll.Healing,
            () => "the node in the log of zk-2");

        await project.KubectlAsync("delete", "pvc", "log-zk-0", "log-zk-1", "--wait=false");
        await Task.WhenAll(
            project.LoseDiskAsync("zk-0"), project.LoseDiskAsync("zk-1"), project.DeletePodsAsync("zk-2"));
        await project.WaitForLogAsync("zk-0", "it waits");
        await project.WaitForLogAsync("zk-1", "it waits");
        await project.WaitForLogAsync("zk-2", "has the list");
        Assert.DoesNotContain(await project.PodsAsync(), pod => pod.Ready);

        // As docs/how-to/repair-data.md advises.
        var files = await InAsync("zk-2", "tar -czC / data/conf data/version-2 log/version-2 | gzip | base64 -w0");
        await InAsync("zk-1", $"echo {files} | base64 -d | gunzip | tar -xzC /");
        await project.DeletePodsAsync("zk-1");
        await project.WaitUntilReadyAsync("zk-0", "zk-1", "zk-2");
        await using var reader = new ZookeeperClient(await project.AddressAsync("zk"));
        Assert.Equal("yes", await reader.ReadAsync("/kept"));

        Task<string> InAsync(string pod, string script) =>
            project.KubectlAsync("exec", pod, "-c", "zookeeper", "--", "sh", "-c", script);
    }
}

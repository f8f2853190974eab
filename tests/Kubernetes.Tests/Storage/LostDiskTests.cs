using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Storage;

/// <summary>A node with a local disk dies: the claim and the pod of a member are deleted, and both come back empty.
/// </summary>
public sealed class LostDiskTests
{
    private const int Keys = 100;

    [LabFact]
    public async Task Cluster_UpTakesTheMemberBack_AndReplacingItsTopologyKeepsEveryClaim()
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

        foreach (var pod in (string[])["orders-1-1", "orders-2-0"])
        {
            await LoseDiskAsync(project, pod);
            (await project.RunAsync("up", "--yes")).Succeeded();
            await cluster.IsWholeAsync(Poll.Healing);
        }

        await KeepsClaimsAsync(project, "ClusterTopology", "data-orders-", LiveCluster.Members);
        await using var reader = new KeyClient(cluster);
        for (var i = 0; i < Keys; i++)
            Assert.Equal($"{i}", await reader.GetAsync($"key:{i}"));
    }

    [LabFact]
    public async Task SentinelSet_TheMemberFollowsAgain_AndReplacingItsTopologyKeepsEveryClaim()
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
            await LoseDiskAsync(project, pod);
            (await project.RunAsync("up", "--yes")).Succeeded();
            await set.FollowAsync(3);
        }

        await KeepsClaimsAsync(project, "SentinelTopology", "data-cache-", 3);
        await client.HasAllAsync("key", Keys);
    }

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
        await Task.WhenAll(replicas.Select(pod => LoseDiskAsync(project, pod)));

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
            LoseDiskAsync(project, "zk-0"), LoseDiskAsync(project, "zk-1"),
            project.DeletePodsAsync("zk-2"));
        foreach (var (pod, text) in new[] { ("zk-0", "it waits"), ("zk-1", "it waits"), ("zk-2", "has the list") })
        {
            await Poll.UntilAsync(
                async () => (await Lab.TryKubectlAsync("logs", "-n", project.Namespace, pod, "--all-containers"))
                    .Output.Contains(text),
                Poll.Healing, () => $"{pod} says: {text}");
        }

        Assert.DoesNotContain(await project.PodsAsync(), pod => pod.Ready);

        // As docs/how-to/repair-data.md advises.
        var files = await InAsync("zk-2", "tar -czC / data/conf data/version-2 log/version-2 | gzip | base64 -w0");
        await InAsync("zk-1", $"echo {files} | base64 -d | gunzip | tar -xzC /");
        await project.DeletePodsAsync("zk-1");
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Count(pod => pod.Ready) == 3, Poll.Healing, () => "3 ready pods");
        await using var reader = new ZookeeperClient(await project.AddressAsync("zk"));
        Assert.Equal("yes", await reader.ReadAsync("/kept"));

        Task<string> InAsync(string pod, string script) =>
            project.KubectlAsync("exec", pod, "-c", "zookeeper", "--", "sh", "-c", script);
    }

    /// <summary>Until another pod runs in its place.</summary>
    private static async Task LoseDiskAsync(CliProject project, string pod)
    {
        var before = (await project.PodsAsync()).Single(one => one.Name == pod).Uid;
        await project.KubectlAsync("delete", "pvc", $"data-{pod}", "--wait=false");
        await project.KubectlAsync("delete", "pod", pod, "--wait=false");
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(one => one.Name == pod && one.Uid != before), Poll.Healing,
            () => $"another {pod}");
    }

    private static async Task KeepsClaimsAsync(CliProject project, string type, string prefix, int count)
    {
        var before = await ClaimsAsync(project);
        Assert.Equal(count, before.Count(claim => claim.StartsWith(prefix, StringComparison.Ordinal)));
        var state = JsonNode.Parse(await File.ReadAllTextAsync(project.StateFile))!;
        var urn = state["checkpoint"]!["latest"]!["resources"]!.AsArray().Select(one => (string)one!["urn"]!)
            .Single(one => one.Contains($"redisinfra:index:{type}::", StringComparison.Ordinal));

        (await project.RunAsync("up", "--yes", "--skip-preview", "--replace", urn)).Succeeded().Says("1 replaced");

        Assert.Equal(before, await ClaimsAsync(project));
    }

    /// <summary>Claims that aren't being deleted, each with its uid.</summary>
    private static async Task<IReadOnlyList<string>> ClaimsAsync(CliProject project)
    {
        var list = JsonNode.Parse(await project.KubectlAsync("get", "pvc", "-o", "json"))!;
        return
        [
            .. list["items"]!.AsArray().Select(claim => claim!["metadata"]!)
                .Where(claim => claim["deletionTimestamp"] is null).Select(claim => $"{claim["name"]} {claim["uid"]}"),
        ];
    }
}

namespace Kubernetes.Tests.Changes;

/// <summary>
/// Data that is only in pods outlives each of them: another setting restarts them, and a drain evicts them.
/// </summary>
public sealed class EphemeralTests : ProjectFixture
{
    private const int Keys = 300;
    private const int PoolPort = 22121;
    private const string Members = "app.kubernetes.io/component=node";

    [LabFact]
    public async Task TopologiesWithReplicas_OtherMemoryAndADrain_KeepEveryKey()
    {
        Declare("64Mi");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await WriteKeysAsync();

        Declare("80Mi");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await HasKeysAsync();

        await DrainAsync();
        await HasKeysAsync();
    }

    private void Declare(string memory) => Project.WriteDeployments($$"""
        {{CliProject.Deployment}}:
          topology: cluster
          nodeTimeout: 5s
          storage: { ephemeral: {} }
          resources: { cpu: 20m, memory: {{memory}} }
        set:
          topology: sentinel
          storage: { ephemeral: { sizeLimit: 500Mi } }
          resources: { cpu: 20m, memory: {{memory}} }
          sentinelResources: { cpu: 10m, memory: 48Mi }
          proxy: { resources: { cpu: 20m, memory: 64Mi } }
        pool:
          topology: twemproxy
          proxy: { resources: { cpu: 20m, memory: 64Mi } }
          pools:
            alpha:
              shards: 1
              replicasPerShard: 1
              storage: { ephemeral: {} }
              resources: { cpu: 20m, memory: {{memory}} }
        """);

    private async Task WriteKeysAsync()
    {
        await using var cluster = new KeyClient(new LiveCluster(Project));
        for (var key = 0; key < Keys; key++)
            await cluster.SetAsync($"key:{key}", $"{key}");
        await using var set = await Project.ConnectAsync("set", LiveCluster.RedisPort);
        await set.WriteAsync("key", Keys, Poll.Healing);
        await using var pool = await Project.ConnectAsync("pool", PoolPort);
        await pool.WriteAsync("key", Keys, Poll.Healing);
    }

    private async Task HasKeysAsync()
    {
        var live = new LiveCluster(Project);
        await live.IsWholeAsync(Poll.Healing);
        await using var cluster = new KeyClient(live);
        for (var key = 0; key < Keys; key++)
            Assert.Equal($"{key}", await cluster.GetAsync($"key:{key}"));
        await using var set = await Project.ConnectAsync("set", LiveCluster.RedisPort);
        await set.HasAllAsync("key", Keys);
        await using var pool = await Project.ConnectAsync("pool", PoolPort);
        await pool.HasAllAsync("key", Keys);
    }

    /// <summary>Like <c>kubectl drain</c>, it asks for all evictions at once, and only the budgets order them.
    /// </summary>
    private async Task DrainAsync()
    {
        var oldPods = await Project.PodsAsync(Members);
        await Task.WhenAll(oldPods.Select(Project.EvictAsync));

        var oldUids = oldPods.Select(pod => pod.Uid).ToList();
        await Poll.UntilAsync(
            async () => (await Project.PodsAsync(Members)).Count(IsReadySuccessor) == oldPods.Count, Poll.Healing,
            () => $"{oldPods.Count} new pods that are ready");

        bool IsReadySuccessor(LivePod pod) => pod.Ready && !oldUids.Contains(pod.Uid);
    }
}

namespace Kubernetes.Tests.Changes;

/// <summary>Data that is only in pods outlives each of them: another setting rolls them, a drain evicts them.</summary>
public sealed class EphemeralTests : IAsyncLifetime
{
    private const int Keys = 300;
    private const string Members = "app.kubernetes.io/component=node";
    private CliProject _project = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is null)
            _project = await CliProject.CreateAsync();
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is null)
            await _project.DisposeAsync();
    }

    [LabFact]
    public async Task Cluster_OtherMemoryAndADrain_KeepEveryKey()
    {
        var cluster = new LiveCluster(_project);
        await KeepsAsync(
            CliProject.Deployment, "topology: cluster\nnodeTimeout: 5s", "",
            async () =>
            {
                await using var client = new KeyClient(cluster);
                for (var key = 0; key < Keys; key++)
                    await client.SetAsync($"key:{key}", $"{key}");
            },
            async () =>
            {
                await cluster.IsWholeAsync(Poll.Healing);
                await using var client = new KeyClient(cluster);
                var found = 0;
                for (var key = 0; key < Keys; key++)
                    found += await client.GetAsync($"key:{key}") == $"{key}" ? 1 : 0;
                return found;
            });
    }

    [LabFact]
    public Task Set_OtherMemoryAndADrain_KeepEveryKey() => KeepsThroughProxiesAsync(
        LiveCluster.RedisPort, """
        topology: sentinel
        sentinelResources: { cpu: 10m, memory: 48Mi }
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        """, "");

    [LabFact]
    public Task PoolWithReplicas_OtherMemoryAndADrain_KeepEveryKey() => KeepsThroughProxiesAsync(
        22121, """
        topology: twemproxy
        proxy: { replicas: 2, resources: { cpu: 20m, memory: 64Mi } }
        pools:
          alpha:
            shards: 1
            replicasPerShard: 1
        """, "    ");

    private async Task KeepsThroughProxiesAsync(int port, string lines, string indent)
    {
        const string Name = "cache";
        await KeepsAsync(
            Name, lines, indent,
            async () =>
            {
                await using var client = await _project.ConnectAsync(Name, port);
                await client.WriteAsync("key", Keys, Poll.Healing);
            },
            async () =>
            {
                await using var client = await _project.ConnectAsync(Name, port);
                var found = 0;
                await Poll.UntilAsync(
                    async () => (found = await client.CountAsync("key", Keys)) == Keys, Poll.Healing,
                    () => $"{Keys} keys, and not {found}");
                return found;
            });
    }

    private async Task KeepsAsync(
        string name, string lines, string indent, Func<Task> writeAsync, Func<Task<int>> countAsync)
    {
        foreach (var memory in new[] { "64Mi", "80Mi" })
        {
            var more = $"storage: {{ ephemeral: {{}} }}\nresources: {{ cpu: 20m, memory: {memory} }}";
            _project.WriteDeployment(name, $"{lines}\n{indent}{more.Replace("\n", "\n" + indent)}");
            (await _project.RunAsync("up", "--yes")).Succeeded();
            if (memory == "64Mi")
                await writeAsync();
            Assert.Equal(Keys, await countAsync());
        }

        foreach (var pod in await _project.PodsAsync(Members))
            await EvictAsync(pod);
        Assert.Equal(Keys, await countAsync());
    }

    /// <summary>As a drain does: again and again, until the budget allows it.</summary>
    private async Task EvictAsync(LivePod pod)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, $$"""
            {
              "apiVersion": "policy/v1", "kind": "Eviction",
              "metadata": { "name": "{{pod.Name}}", "namespace": "{{_project.Namespace}}" }
            }
            """);
        var path = $"/api/v1/namespaces/{_project.Namespace}/pods/{pod.Name}/eviction";
        await Poll.UntilAsync(
            async () => (await Lab.TryKubectlAsync("create", "--raw", path, "-f", file)).Exit == 0, Poll.Healing,
            () => $"{pod.Name} may go");
        File.Delete(file);
    }
}

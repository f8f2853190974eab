namespace Kubernetes.Tests.Storage;

/// <summary>
/// The example standalone-on-nfs: one Redis on an NFS export, behind a node port with affinity. One stack has it as a
/// Deployment and as a StatefulSet.
/// </summary>
public sealed class StandaloneTests : ProjectFixture
{
    private const int Keys = 400;
    private const int Port = 6379;

    private readonly Server[] _servers = [new("deployment"), new("statefulSet")];

    [LabFact]
    public async Task Up_Scenario_KeepsItsDataWhenThePodIsDeletedOrChanged()
    {
        Declare("64Mi");
        var firstUp = (await Project.RunAsync("up", "--yes")).Succeeded();
        await Task.WhenAll(_servers.Select(server => IsAsDeclaredAsync(server, firstUp)));
        await Task.WhenAll(_servers.Select(KeepsKeysWhenItsPodIsDeletedAsync));

        var oldPods = await Project.PodsAsync();
        Declare("80Mi");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await Task.WhenAll(_servers.Select(server => NewPodServesAsync(server, oldPods, "key", "after")));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Empty(await Project.ObjectsAsync());
        Assert.Empty(await Project.NfsVolumesAsync());
        foreach (var server in _servers)
            Assert.True(Directory.Exists(Path.Combine(server.Folder, "appendonlydir")), "the files stay on the server");
    }

    protected override Task CleanUpAsync()
    {
        foreach (var folder in _servers.Select(server => server.Folder).Where(Directory.Exists))
            Directory.Delete(folder, recursive: true);
        return Task.CompletedTask;
    }

    private void Declare(string memory) => Project.WriteDeployments(_servers.Select(server => (server.Name, $$"""
        topology: standalone
        workload: {{server.Workload}}
        storage: { nfs: { server: 10.250.0.2, path: /export, size: 100Mi } }
        persistence: { appendOnly: everysec, snapshots: true }
        config: { hz: "20" }
        service: { type: NodePort, clientAffinity: 3h }
        resources: { cpu: 20m, memory: {{memory}} }
        """)));

    private async Task IsAsDeclaredAsync(Server server, CliResult firstUp)
    {
        firstUp.Says(
            $"\"{server.Name}.{Project.Namespace}.svc:{Port}\"", "[secret]",
            $"RedisStandalone \"{server.Name}\": a crash loses the writes of about 1 s");
        var service = (await Project.GetAsync("Service", server.Name))!["spec"]!;
        Assert.Equal("NodePort", (string?)service["type"]);
        Assert.Equal("ClientIP", (string?)service["sessionAffinity"]);
        Assert.Equal(10800, (int)service["sessionAffinityConfig"]!["clientIP"]!["timeoutSeconds"]!);
        var pvc = (await Project.GetAsync("PersistentVolumeClaim", $"{server.Name}-data"))!;
        Assert.Equal("Bound", (string?)pvc["status"]!["phase"]);
        Assert.StartsWith($"{Project.Namespace}-{server.Name}-data-", (string?)pvc["spec"]!["volumeName"]);
    }

    private async Task KeepsKeysWhenItsPodIsDeletedAsync(Server server)
    {
        await using var client = await Project.ConnectAsync(server.Name, Port);
        await client.WriteAsync("key", Keys, Poll.Healing);
        var pod = Assert.Single(await Project.PodsAsync(server.Labels));

        await Project.KubectlAsync("delete", "pod", pod.Name, "--wait=false");

        await NewPodServesAsync(server, [pod], "key");
        await client.WriteAsync("after", Keys, Poll.Healing);
    }

    private async Task NewPodServesAsync(Server server, IReadOnlyList<LivePod> oldPods, params string[] prefixes)
    {
        var oldUids = oldPods.Select(pod => pod.Uid).ToList();
        await Poll.UntilAsync(
            async () => (await Project.PodsAsync(server.Labels)).Any(pod => pod.Ready && !oldUids.Contains(pod.Uid)),
            Poll.Healing, () => $"a new pod of the {server.Workload}");
        await using var client = await Project.ConnectAsync(server.Name, Port);
        foreach (var prefix in prefixes)
            await client.HasAllAsync(prefix, Keys);
    }

    private sealed record Server(string Workload)
    {
        /// <summary>The export outlives the test, so no other test may find this server's folder.</summary>
        public string Name { get; } = $"nfs-{Guid.NewGuid().ToString("N")[..8]}";

        public string Labels => $"app.kubernetes.io/instance={Name}";

        public string Folder =>
            Path.Combine(Lab.NfsExport, Workload == "deployment" ? Name : $"{Name}-0");
    }
}

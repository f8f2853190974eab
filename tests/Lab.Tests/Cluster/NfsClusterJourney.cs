using RedisInfra.Cli.Common;

namespace Lab.Tests.Cluster;

/// <summary>The example cluster-on-nfs, with the original's single StatefulSet, and clients on node ports.</summary>
public sealed class NfsClusterJourney(Journey.State state) : Journey(state)
{
    /// <summary>Kubernetes only assigns node ports below 30086 by itself when all higher ones are taken.</summary>
    private const int FirstNodePort = 30000;

    private LiveCluster Cluster => field ??= new LiveCluster(Project);

    private string Export => $"/export/{Project.Namespace}";

    protected override async Task DeployAsync()
    {
        // As an administrator creates the folders: only the servers' user may read them.
        var folders = PodsOf(members: 8).Select(pod => Path.Combine(Project.NfsFolder, pod));
        string[] arguments = ["--directory", "--owner=999", "--group=999", "--mode=700", .. folders];
        Assert.Equal(0, await Child.RunAsync("install", arguments, Console.WriteLine, CancellationToken.None));

        Project.WriteScenario(
            "cluster-on-nfs", ("/export/redis", Export),
            ("cpu: 100m, cpuLimit: 500m, memory: 500Mi", "cpu: 50m, memory: 256Mi"));
        Project.Set("orders.workload", "single");
        Project.Set(
            "orders.external", $"{{ type: NodePort, host: {Lab.NodeAddress}, firstNodePort: {FirstNodePort} }}");
        Project.Set("orders.tls.plainText", "true");
        (await Project.UpAsync()).Succeeded();
    }

    [Step]
    public async Task Pods_AMasterAndThenAllAreDeleted_FindTheirOwnVolumesAgain()
    {
        await HaveTheirVolumesAsync(members: 6);
        await using var outside = await Applications.OutsideAsync(Project, "orders/external");
        var ids = await ReadIdsAsync();
        var master = (await Cluster.MastersAsync())[0];

        await Project.ReplacePodsAsync(master);
        Assert.StartsWith("slave", await Project.RedisAsync(master, "ROLE"));
        await Project.ReplacePodsAsync(PodsOf(members: 6));

        await outside.GoOnAsync();
        await outside.HaveLostNothingAsync();
        await Cluster.IsEvenAsync(shards: 3, members: 6);
        Assert.Equal(ids, await ReadIdsAsync());
    }

    [Step]
    public async Task Up_ScaleOutIsKilledAndRolledBack_LosesNoWriteAndKeepsTheFolders()
    {
        await using var outside = await Applications.OutsideAsync(Project, "orders/external");
        Project.Set("orders.shards", "4");
        await Project.KillUpWhileSlotsMoveAsync("orders-topology", "--skip-preview");
        await HaveTheirVolumesAsync(members: 8);
        await outside.GoOnAsync();

        Project.Set("orders.shards", "3");
        (await Project.UpAsync()).Succeeded().Says(
            "keeps 2 folders that no member uses", $"10.250.0.2:{Export}/orders-6, 10.250.0.2:{Export}/orders-7");

        (await Project.RunAsync("status")).Succeeded();
        await outside.GoOnAsync();
        await outside.HaveLostNothingAsync();
        await Cluster.IsEvenAsync(shards: 3, members: 6);
        await HaveTheirVolumesAsync(members: 6);
        await Project.RedirectsClientsOutsideAsync();
        Assert.Empty(await File.ReadAllTextAsync($"{Project.NfsFolder}/orders-7/nodes.conf"));
    }

    /// <summary>Only the first three pods stay, and none of them is in the third shard.</summary>
    [Step]
    public async Task Up_WithoutReplicas_AMemberChangesItsShardAndLosesNoWrite()
    {
        await using var outside = await Applications.OutsideAsync(Project, "orders/external");
        Project.Set("orders.replicasPerShard", "0");

        (await Project.UpAsync()).Succeeded().Says("orders-1 moves from shard 0 to 2");

        await outside.GoOnAsync();
        await Cluster.IsEvenAsync(shards: 3, members: 3);
        Project.Set("orders.replicasPerShard", "1");
        (await Project.UpAsync()).Succeeded();
        await outside.GoOnAsync();
        await outside.HaveLostNothingAsync();
        await Cluster.IsEvenAsync(shards: 3, members: 6);
    }

    [Step]
    public async Task Destroy_StaticVolumes_KeepsTheFilesAndNamesTheirFolders()
    {
        var used = PodsOf(members: 8).Where(HasFiles).ToList();

        var destroy = await Project.RunAsync("destroy", "--yes", "--skip-preview");

        destroy.Succeeded().Says($"10.250.0.2:{Export}/orders-0", $"10.250.0.2:{Export}/{used[^1]}");
        Assert.Empty(await Project.ObjectsAsync());
        Assert.Empty(await Project.NfsVolumesAsync());
        Assert.Equal(used, used.Where(HasFiles));

        bool HasFiles(string pod) => File.Exists($"{Project.NfsFolder}/{pod}/nodes.conf");
    }

    private static string[] PodsOf(int members) => [.. Enumerable.Range(0, members).Select(i => $"orders-{i}")];

    /// <summary>A member's id is in its files.</summary>
    private Task<string[]> ReadIdsAsync() =>
        Task.WhenAll(PodsOf(members: 6).Select(pod => Project.RedisAsync(pod, "CLUSTER MYID")));

    /// <summary>Each pod's PVC is bound to the volume with the pod's folder, and nothing is left over.</summary>
    private async Task HaveTheirVolumesAsync(int members)
    {
        const string Binding = "jsonpath={range .items[*]}{.status.phase} {.spec.claimRef.name} {.spec.nfs.path};{end}";
        var bindings = await Lab.KubectlAsync(["get", "pv", .. await Project.NfsVolumesAsync(), "-o", Binding]);
        Assert.Equal(
            PodsOf(members).Select(pod => $"Bound data-{pod} {Export}/{pod}"),
            bindings.TrimEnd(';').Split(';').Order());
        Assert.Equal(members, (await Project.ListAsync("PersistentVolumeClaim")).Count);
    }
}

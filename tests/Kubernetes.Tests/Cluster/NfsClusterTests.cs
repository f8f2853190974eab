using System.Diagnostics;

namespace Kubernetes.Tests.Cluster;

/// <summary>
/// The example cluster-on-nfs, with the original's single StatefulSet: a Redis Cluster on static NFS volumes, one for
/// each pod.
/// </summary>
public sealed class NfsClusterTests : ProjectFixture
{
    private const int Keys = 100;
    private const int UserId = 999;

    // The export outlives the test, so nobody else may find its folders.
    private readonly string _folder = $"s6-{Guid.NewGuid().ToString("N")[..8]}";

    private string Export => Path.Combine(Lab.NfsExport, _folder);

    protected override Task CleanUpAsync()
    {
        if (Directory.Exists(Export))
            Directory.Delete(Export, recursive: true);
        return Task.CompletedTask;
    }

    [LabFact]
    public async Task Up_Scenario_FindsEachPodsVolumeAgain_AndGoesOutAndInWithItsKeys()
    {
        MakeFolders(from: 0, to: 6);
        Write(shards: 3);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        var cluster = new LiveCluster(Project);
        await HaveTheirVolumesAsync(6);
        await using var workload = await Workload.StartAsync(cluster, Keys);
        await workload.HasAllKeysAsync(Poll.Healing);

        await AllPodsGoAsync(cluster);
        await workload.GoesOnAsync(Poll.Healing);

        MakeFolders(from: 6, to: 8);
        Write(shards: 4);
        (await Project.UpAsync()).Succeeded().Says("4,096 slots");
        await HaveTheirVolumesAsync(8);
        await workload.GoesOnAsync(Poll.Healing);
        Write(shards: 3);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "keeps 2 folders that no member uses",
            $"10.250.0.2:/export/{_folder}/orders-6, 10.250.0.2:/export/{_folder}/orders-7");
        await HaveTheirVolumesAsync(6);
        Assert.True(File.Exists(Path.Combine(Export, "orders-7", "nodes.conf")), "the files stay on the server");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());

        (await Project.RunAsync("destroy", "--yes")).Succeeded().Says(
            $"10.250.0.2:/export/{_folder}/orders-0", $"10.250.0.2:/export/{_folder}/orders-7");
        Assert.Empty(await Project.ObjectsAsync());
        Assert.Empty(await Project.NfsVolumesAsync());
        Assert.True(File.Exists(Path.Combine(Export, "orders-0", "nodes.conf")), "the files stay on the server");
    }

    /// <summary>As an administrator makes them at the server: nobody else may read them.</summary>
    private void MakeFolders(int from, int to)
    {
        foreach (var number in Enumerable.Range(from, to - from))
        {
            var folder = Directory.CreateDirectory(Path.Combine(Export, $"orders-{number}")).FullName;
            File.SetUnixFileMode(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            using var process = Process.Start("chown", [$"{UserId}:{UserId}", folder]);
            process.WaitForExit();
            Assert.Equal(0, process.ExitCode);
        }
    }

    private void Write(int shards) => Project.WriteDeployment(CliProject.Deployment, $$"""
        topology: cluster
        workload: single
        shards: {{shards}}
        replicasPerShard: 1
        spread: preferred
        storage: { nfs: { server: 10.250.0.2, path: /export/{{_folder}}, exportPerMember: true, size: 100Mi } }
        persistence: { appendOnly: everysec, snapshots: true }
        resources: { cpu: 20m, memory: 128Mi }
        """);

    /// <summary>Each pod's claim is bound to the volume that is its own, and no volume is left over.</summary>
    private async Task HaveTheirVolumesAsync(int members)
    {
        var pvcs = await Project.ListAsync("PersistentVolumeClaim");
        List<(string Pvc, string Path)> bound = [];
        foreach (var pvc in pvcs)
        {
            Assert.Equal("Bound", (string?)pvc["status"]!["phase"]);
            var path = await Lab.KubectlAsync(
                "get", "pv", (string)pvc["spec"]!["volumeName"]!, "-o", "jsonpath={.spec.nfs.path}");
            bound.Add(((string)pvc["metadata"]!["name"]!, path));
        }

        Assert.Equal(
            Enumerable.Range(0, members).Select(i => ($"data-orders-{i}", $"/export/{_folder}/orders-{i}")),
            bound.Order());
        Assert.Equal(members, (await Project.NfsVolumesAsync()).Length);
    }

    /// <summary>A node's id is in its files: every pod has its own again, at another address.</summary>
    private async Task AllPodsGoAsync(LiveCluster cluster)
    {
        var before = await IdsAsync(cluster);
        Assert.Equal(6, before.Values.Distinct().Count());

        await Project.DeletePodsAsync("--all");

        var last = "";
        await Poll.UntilAsync(
            async () =>
            {
                try
                {
                    var after = await IdsAsync(cluster);
                    last = string.Join(' ', after);
                    return after.Count == 6 && after.All(pod => before[pod.Key] == pod.Value)
                        && await AreAllOkAsync(cluster);
                }
                catch (Exception lost) when (lost is RedisInfra.Redis.Resp.RedisConnectionException
                    or RedisInfra.Redis.Resp.RedisErrorException)
                {
                    last = lost.Message; // a pod that just starts
                    return false;
                }
            },
            Poll.Healing, () => $"every node on its own volume; last seen: {last}");
    }

    private static async Task<Dictionary<string, string>> IdsAsync(LiveCluster cluster)
    {
        var ids = new Dictionary<string, string>();
        foreach (var (pod, address) in await cluster.AddressesAsync())
            ids[pod] = await cluster.AskAsync(address, "CLUSTER", "MYID");
        return ids;
    }

    private static async Task<bool> AreAllOkAsync(LiveCluster cluster)
    {
        foreach (var address in (await cluster.AddressesAsync()).Values)
        {
            if (!(await cluster.AskAsync(address, "CLUSTER", "INFO")).Contains("cluster_state:ok"))
                return false;
        }

        return true;
    }
}

namespace Kubernetes.Tests.Storage;

/// <summary>PVCs grow by a number in the stack file, and no pod restarts for it.</summary>
public sealed class VolumeGrowthTests : ProjectFixture
{
    private const int Keys = 50;

    /// <summary>The storage of the Sentinel set. Its storage class can't expand volumes.</summary>
    private const string FixedPvcs = "size: 200Mi, storageClass: lab-fixed";

    [LabFact]
    public async Task Up_LargerSize_GrowsClaimsUnderRunningPods()
    {
        Declare("100Mi");
        (await Project.UpAsync()).Succeeded();
        var pods = await PodStartsAsync();
        await using var workload = await Workload.StartAsync(new LiveCluster(Project), Keys);

        await PreviewAnnouncesTheGrowthAsync();
        await ImpossibleChangesAreRefusedAsync();

        Declare("200Mi");
        (await Project.UpAsync()).Succeeded().Says("grew data-orders-2-0, data-orders-2-1");
        await HaveGrownAsync("200Mi", count: 7, pods);

        // A run that is killed between two steps leaves the pods without their StatefulSet.
        await Project.KubectlAsync("delete", "statefulset", "orders-1", "--cascade=orphan");
        Declare("300Mi", shards: 4, sentinelPvcs: $"{FixedPvcs}, retentionPolicy: Delete");
        (await Project.UpAsync()).Succeeded().Says("4 masters and 4 replicas");
        await HaveGrownAsync("300Mi", count: 9, pods);

        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
        await DestroyFollowsTheRetentionPoliciesAsync();
    }

    private async Task PreviewAnnouncesTheGrowthAsync()
    {
        Declare("200Mi");
        (await Project.RunAsync("preview")).Succeeded().Says(
            "data-orders-0-0, data-orders-0-1: grow from 100Mi to 200Mi while their pods run",
            $"StatefulSet {Project.Namespace}/orders-0 is replaced while its pods keep running",
            "alone-data: grow from 100Mi to 200Mi");
        Assert.All(await GrowingPvcSizesAsync(), size => Assert.Equal("100Mi 100Mi", size));
    }

    private async Task ImpossibleChangesAreRefusedAsync()
    {
        var objects = await Project.ObjectsAsync();

        Declare("100Mi", sentinelPvcs: "size: 100Mi, storageClass: lab");
        (await Project.RunAsync("preview")).Failed(
            "RI4607 volumes of \"cache\": The size of \"data\" changes from 200Mi to 100Mi",
            "RI4607 volumes of \"cache\": The storage class of \"data\" changes from \"lab-fixed\" to \"lab\"");
        Declare("100Mi", sentinelPvcs: "size: 300Mi, storageClass: lab-fixed");
        (await Project.UpAsync()).Failed(
            "RI4607 volumes of \"cache\": data-cache-0, data-cache-1 can't grow to 300Mi",
            "\"lab-fixed\" doesn't have allowVolumeExpansion: true");

        Assert.Equal(objects, await Project.ObjectsAsync());
    }

    private async Task DestroyFollowsTheRetentionPoliciesAsync()
    {
        (await Project.RunAsync("destroy", "--yes")).Succeeded().Says("deletes 2 PVC(s) with their data");

        Assert.Empty(await Project.PodsAsync());
        var clusterPvcs = LiveCluster.Pods.Concat(["orders-3-0", "orders-3-1"]).Select(pod => $"data-{pod}");
        await Project.WaitUntilOnlyAsync(
            [.. clusterPvcs.Append("alone-data").Select(pvc => $"PersistentVolumeClaim/{pvc}")]);
    }

    private void Declare(string size, int shards = 3, string sentinelPvcs = FixedPvcs) => Project.WriteDeployments($$"""
        orders:
          topology: cluster
          shards: {{shards}}
          storage: { claims: { size: {{size}} } }
          resources: { cpu: 20m, memory: 128Mi }
        alone:
          topology: standalone
          storage: { claims: { size: {{size}} } }
          resources: { cpu: 20m, memory: 64Mi }
        cache:
          topology: sentinel
          replicasPerShard: 1
          proxy: none
          storage: { claims: { {{sentinelPvcs}} } }
          resources: { cpu: 20m, memory: 64Mi }
          sentinelResources: { cpu: 10m, memory: 48Mi }
        """);

    /// <summary>So many PVCs request and have the size, and none of the earlier pods has restarted.</summary>
    private async Task HaveGrownAsync(string size, int count, IEnumerable<string> earlierPods)
    {
        Assert.Equal(Enumerable.Repeat($"{size} {size}", count), await GrowingPvcSizesAsync());
        Assert.Empty(earlierPods.Except(await PodStartsAsync()));
    }

    /// <summary>The requested and the real size of each PVC of the cluster and the single server.</summary>
    private async Task<IEnumerable<string>> GrowingPvcSizesAsync() =>
        from pvc in await Project.ListAsync("PersistentVolumeClaim")
        where (string?)pvc["spec"]!["storageClassName"] != "lab-fixed"
        select $"{pvc["spec"]!["resources"]!["requests"]!["storage"]} {pvc["status"]!["capacity"]!["storage"]}";

    /// <summary>The name, uid and restarts of each pod. Each must belong to a StatefulSet.</summary>
    private async Task<IEnumerable<string>> PodStartsAsync()
    {
        var pods = await Project.ListAsync("Pod");
        Assert.All(pods, pod => Assert.Single(pod["metadata"]!["ownerReferences"]!.AsArray()));
        return pods.Select(pod => $"{pod["metadata"]!["name"]} {pod["metadata"]!["uid"]} "
            + $"{pod["status"]!["containerStatuses"]![0]!["restartCount"]}");
    }
}

namespace Kubernetes.Tests.Storage;

/// <summary>PVCs grow by a number in the stack file, and no pod restarts for it.</summary>
public sealed class VolumeGrowthTests : ProjectFixture
{
    private const int Keys = 50;

    [LabFact]
    public async Task Up_LargerSize_GrowsClaimsUnderRunningPods()
    {
        Declare("100Mi");
        (await Project.UpAsync()).Succeeded();
        var pods = await PodStartsAsync();
        await using var workload = await Workload.StartAsync(new LiveCluster(Project), Keys);

        Declare("200Mi");
        (await Project.UpAsync()).Succeeded().Says("grew data-orders-2-0, data-orders-2-1");
        await HaveGrownAsync("200Mi", count: 7, pods);

        // A run that is killed between two steps leaves the pods without their StatefulSet.
        await Project.KubectlAsync("delete", "statefulset", "orders-1", "--cascade=orphan");
        Declare("300Mi", shards: 4);
        (await Project.UpAsync()).Succeeded().Says("4 masters and 4 replicas");
        await HaveGrownAsync("300Mi", count: 9, pods);

        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
    }

    private void Declare(string size, int shards = 3) => Project.WriteDeployments($$"""
        orders:
          topology: cluster
          shards: {{shards}}
          storage: { claims: { size: {{size}} } }
          resources: { cpu: 20m, memory: 128Mi }
        alone:
          topology: standalone
          storage: { claims: { size: {{size}} } }
          resources: { cpu: 20m, memory: 64Mi }
        """);

    /// <summary>So many PVCs request and have the size, and none of the earlier pods has restarted.</summary>
    private async Task HaveGrownAsync(string size, int count, IEnumerable<string> earlierPods)
    {
        Assert.Equal(Enumerable.Repeat($"{size} {size}", count), await PvcSizesAsync());
        Assert.Empty(earlierPods.Except(await PodStartsAsync()));
    }

    /// <summary>The requested and the real size of each PVC.</summary>
    private async Task<IEnumerable<string>> PvcSizesAsync() =>
        from pvc in await Project.ListAsync("PersistentVolumeClaim")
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

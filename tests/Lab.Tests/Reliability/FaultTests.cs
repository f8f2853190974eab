using Lab.Tests.Placement;

namespace Lab.Tests.Reliability;

/// <summary>The cluster heals without a command. A fault loses nothing, or what wasn't replicated yet.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class FaultTests : ClusterTrial
{
    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(30);

    [LabTheory]
    [InlineData("a master's pod is deleted", 1)]
    [InlineData("both pods of a shard are deleted", 2)]
    [InlineData("all pods are deleted", 6)]
    public Task Pods_Deleted_ComeBackWithEveryKey(string fault, int count) => ThroughAsync(
        $"fault: {fault}", 0, async () =>
        {
            var pods = LiveCluster.Pods.Prepend(await MasterAsync()).Distinct();
            await Project.KubectlAsync(["delete", "pod", .. pods.Take(count), "--wait=false"]);
        });

    [LabFact]
    public Task Masters_AllKilled_Heal() => ThroughAsync("fault: all masters are killed", 3 * NotReplicated, async () =>
    {
        foreach (var uid in await Task.WhenAll((await Cluster.MastersAsync()).Select(Project.UidAsync)))
            PodFaults.KillProcess(uid);
    });

    /// <summary>maxmemory doesn't limit scripts.</summary>
    [LabFact]
    public Task Master_OutOfMemory_Heals() => ThroughAsync(
        "fault: the kernel kills a master for its memory", NotReplicated, async () =>
        {
            var master = await MasterAsync();
            await Project.RedisAsync(
                master, "EVAL 'local s = \"x\" for i = 1, 29 do s = s .. s end' 0 > /dev/null 2>&1 &");
            await RestartsAsync(master, "OOMKilled");
        });

    [LabTheory]
    [InlineData("a master's process is stopped for 30 s", false)]
    [InlineData("a master's link is cut for 30 s", true)]
    public Task Master_UnreachableForAWhile_Heals(string fault, bool isLink) =>
        ThroughAsync($"fault: {fault}", NotReplicated, async () =>
        {
            var master = await Project.UidAsync(await MasterAsync());
            await using (isLink ? await PodFaults.CutLinkAsync(master) : await PodFaults.StopProcessAsync(master))
                await Task.Delay(s_fault);
        });

    [LabFact]
    public Task Master_DamagedFile_CopiesFromItsReplica() => ThroughAsync(
        "fault: a master's append-only file is damaged", NotReplicated, async () =>
        {
            var master = await MasterAsync();
            await PodFaults.DamageAsync(Project, master);
            var volume = await Project.VolumeAsync(master);
            await Poll.UntilAsync(
                () => Task.FromResult(Directory.GetDirectories(volume, "damaged-*").Length == 1), Poll.Healing,
                () => "the damaged files are kept");
        });

    [LabFact]
    public Task Disk_Full_LosesNothing()
    {
        Project.Write(claims: Disks);
        return ThroughAsync("fault: a master's disk is full for 30 s", 0, async () =>
        {
            await using (await PodFaults.FillDiskAsync(await Project.VolumeAsync(await MasterAsync())))
                await Task.Delay(s_fault);
        });
    }

    [LabFact]
    public Task Disk_Slow_LosesNothing()
    {
        Project.Write(claims: Disks);
        return ThroughAsync("fault: a master's disk stalls 10 times for 3 s", 0, async () =>
        {
            var volume = await Project.VolumeAsync(await MasterAsync());
            for (var stall = 0; stall < 10; stall++)
            {
                await using (await PodFaults.FreezeDiskAsync(volume))
                    await Task.Delay(s_fault / 10);
            }
        });
    }

    [LabFact]
    public async Task NfsServer_GoneForAWhile_Heals()
    {
        Project.WriteDeployment(CliProject.Deployment, $$"""
            topology: cluster
            storage: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}, size: 100Mi } }
            resources: { cpu: 20m, memory: 128Mi }
            """);
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        await ThroughAsync("fault: the NFS server is gone for 30 s", NotReplicated, async () =>
        {
            await using (await PodFaults.StopNfsAsync())
                await Task.Delay(s_fault);
        });
    }

    [LabFact]
    public Task Node_Restarted_LosesNothing() =>
        ThroughAsync("fault: the node restarts", 0, LabChecks.RestartAsync);

    [LabFact]
    public async Task Clock_Jumps_Heals()
    {
        Project.Write(Image("7.2"));
        await ThroughAsync("fault: a master's clock jumps an hour ahead, and back", NotReplicated, async () =>
        {
            var master = await MasterAsync();
            await Project.ShellAsync(master, "touch /tmp/clock-ahead");
            await Task.Delay(s_fault / 2);
            var seconds = long.Parse((await Project.RedisAsync(master, "TIME")).Split('\n')[0]);
            Assert.InRange(seconds - TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(), 3000, 4000);
            await Project.ShellAsync(master, "rm /tmp/clock-ahead");
            await Task.Delay(s_fault / 2);
        });
    }

    private async Task<string> MasterAsync() => (await Cluster.ShardAsync(0)).Master;

    private Task RestartsAsync(string pod, string reason) => Poll.UntilAsync(
        async () => (await Project.KubectlAsync("get", "pod", pod, "-o", "jsonpath={.status}")).Contains(reason),
        Poll.Healing, () => reason);
}

using Lab.Tests.Cluster;

namespace Lab.Tests.Reliability;

/// <summary>Scaling that meets an obstacle ends as declared, or says why and continues later.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ScalingTests : ClusterTrial
{
    private const string New = "orders-3-0";

    [LabFact]
    public Task Out_KilledAndReverted_EndsAsDeclared() => ScaleAsync("up is killed, and reverted", async () =>
    {
        Project.Write(shards: "4");
        await Project.KillUpWhileSlotsMoveAsync("orders-topology", "--skip-preview");
    });

    [LabFact]
    public Task In_KilledAndReverted_EndsAsDeclared() => ScaleAsync("a drain is killed, and reverted", async () =>
    {
        await UpAsync(shards: "4");
        Project.Write(shards: "3");
        await Project.KillUpWhileSlotsMoveAsync("orders-drain", "--skip-preview");
        await HasFourAsync();
    });

    [LabFact]
    public Task In_RevertedAfterItsDrain_EndsAsDeclared() => ScaleAsync("reverted right after the drain", async () =>
    {
        await UpAsync(shards: "4");
        await using (var run = StartUp("3"))
            await run.WaitForAsync("orders-drain updated", CliProject.Limit);
        Assert.StartsWith("MOVED", await Project.RedisAsync(New, "GET a"));
        await HasFourAsync();
    });

    [LabFact]
    public Task Out_DeadReplica_EndsAsDeclared() => ScaleAsync("a replica is dead", async () =>
    {
        await using (await PodFaults.KeepDeadAsync(Project, (await Cluster.ShardAsync(1)).Replica))
            (await UpAsync(shards: "4")).Says("RI3033", "4,096 slots");
    });

    [LabFact]
    public Task Out_PodsEvicted_EndsAsDeclared() => ScaleAsync("two masters are evicted meanwhile", async () =>
    {
        var source = (await Cluster.ShardAsync(0)).Master;
        await using var run = StartUp("4");
        await Cluster.WaitUntilSlotsMoveAsync(run, "orders-topology");
        await Project.DeletePodsAsync(source, New);
        (await run.EndAsync(CliProject.Limit)).Succeeded();
    });

    [LabFact]
    public Task Out_ApiServerGone_EndsAsDeclared() => ScaleAsync("the API server is gone for 30 s", async () =>
    {
        await using var run = StartUp("4");
        await Cluster.WaitUntilSlotsMoveAsync(run, "orders-topology");
        await using (await PodFaults.KillLabServerAsync("kube-apiserver"))
            await Task.Delay(TimeSpan.FromSeconds(30));
        // It continues by itself, unless the API server starts too slowly.
        await run.EndAsync(CliProject.Limit);
        await HasFourAsync();
    });

    /// <summary>The master switches over, so the update doesn't stop.</summary>
    [LabFact]
    public Task Out_FullDisk_EndsAsDeclared()
    {
        Project.Write(claims: Disks);
        return ThroughAsync("scaling: a master's disk is full", 0, async () =>
        {
            var master = (await Cluster.ShardAsync(0)).Master;
            await using (await PodFaults.FillDiskAsync(await Project.VolumeAsync(master)))
                await UpAsync(shards: "4", claims: Disks);
            await UpAsync(claims: Disks);
        });
    }

    /// <summary>Ends with three shards again.</summary>
    private Task ScaleAsync(string obstacle, Func<Task> happens) => ThroughAsync($"scaling: {obstacle}", 0, async () =>
    {
        await happens();
        await UpAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    });

    private CliRun StartUp(string shards)
    {
        Project.Write(shards: shards);
        return Project.Start("up", "--yes", "--skip-preview");
    }

    private async Task HasFourAsync()
    {
        await UpAsync(shards: "4");
        await Cluster.IsEvenAsync(shards: 4, members: 8);
    }
}

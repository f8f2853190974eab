namespace Lab.Tests.Reliability;

/// <summary>A random fault every 20 s, whether or not the cluster has healed from the last one.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class RandomFaultTests : ClusterTrial
{
    private const int Faults = 90;
    private static readonly TimeSpan s_every = TimeSpan.FromSeconds(20);

    [LabFact(Timeout = 45 * 60 * 1000)]
    public async Task Faults_ForHalfAnHour_EndHealthy()
    {
        var random = new Random(20);
        // The faults leave the masters anywhere, and the preview at the end must not plan switchovers for that.
        Project.Write("placement: { faultTolerance: none, spreadMasters: false }", claims: Disks);
        // With the default, a fault would end before a replica takes over.
        Project.Set("orders.nodeTimeout", "5s");
        await ThroughAsync("fault: a random one every 20 s, for 30 min", Faults * NotReplicated, async () =>
        {
            for (var number = 0; number < Faults; number++)
                await Task.WhenAll(Task.Delay(s_every), CauseAsync(random.Next(6), random.Next(3), random.Next(2)));
        });
        var status = await Project.RunAsync("status");
        status.Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    private async Task CauseAsync(int kind, int shard, int member)
    {
        var pod = $"orders-{shard}-{member}";
        Console.WriteLine($"{TimeProvider.System.GetUtcNow():T}: fault {kind} at {pod}");
        var uid = await Project.UidAsync(pod);
        try
        {
            await (kind switch
            {
                0 => DeleteAsync(pod),
                1 => DeleteAsync(pod, $"orders-{shard}-{1 - member}"),
                2 => Task.Run(() => PodFaults.KillProcess(uid)),
                3 => HoldAsync(await PodFaults.StopProcessAsync(uid)),
                4 => HoldAsync(await PodFaults.CutLinkAsync(uid)),
                _ => HoldAsync(await PodFaults.FreezeDiskAsync(await Project.VolumeAsync(pod))),
            });
        }
        catch (InvalidOperationException down)
        {
            Console.WriteLine($"{pod} is still down: {down.Message}");
        }
    }

    private Task DeleteAsync(params string[] pods) =>
        Project.KubectlAsync(["delete", "pod", .. pods, "--wait=false", "--ignore-not-found"]);

    private static async Task HoldAsync(PodFaults fault)
    {
        await using (fault)
            await Task.Delay(s_every * 0.6);
    }
}

namespace Kubernetes.Tests.Engine;

/// <summary>Somebody has changed a Redis Cluster by hand.</summary>
public sealed class DriftTests
{
    private const string Pod = "orders-1-0";

    [LabFact]
    public async Task Up_ChangesByHand_RevertsWhatIsSafeAndNamesTheRest()
    {
        await using var project = await CliProject.CreateAsync();
        // The default shape survives the loss of every node and zone of the lab, so its placement is no drift.
        project.FaultTolerance = null;
        project.Write();
        (await project.UpAsync()).Succeeded();
        (await project.RunAsync("preview", "--refresh", "--expect-no-changes", "--fail-on", "drift")).Succeeded();
        var pods = await project.PodStartsAsync();
        var id = await project.RedisAsync(Pod, "CLUSTER MYID");
        await project.RedisAsync(Pod, "ACL SETUSER intruder on nopass +@all");
        await project.RedisAsync(Pod, "CONFIG SET timeout 77 maxmemory 100mb");
        foreach (var master in (string[])[Pod, "orders-0-0", "orders-2-0"])
            await project.RedisAsync(master, $"CLUSTER SETSLOT 0 NODE {id}");
        await project.RedisAsync("orders-2-1", $"CLUSTER REPLICATE {id}");
        await project.KubectlAsync("delete", "service", "orders");
        string[] found = [$"RI4644 {Pod}: The user intruder", "setting timeout", "RI4645"];

        (await project.RunAsync("preview", "--expect-no-changes")).Failed(found);
        (await project.RunAsync("refresh", "--yes")).Succeeded().Says(found);
        (await project.RunAsync("up", "--yes")).Succeeded().Says("1 slot", "orders-service created");

        (await project.RunAsync("preview", "--refresh", "--expect-no-changes")).Succeeded().Says(
            "RI4645", "is in shard 2 but replicates orders-1-0");
        (await project.RunAsync("preview", "--refresh", "--expect-no-changes", "--fail-on", "drift")).Refused(
            "RI6051", "drift: orders: RI4645", "drift: orders: RI3030");
        Assert.DoesNotContain("intruder", await project.RedisAsync(Pod, "ACL USERS"));
        Assert.DoesNotContain("77", await project.RedisAsync(Pod, "CONFIG GET timeout"));
        Assert.Equal(pods, await project.PodStartsAsync());
    }
}

namespace Kubernetes.Tests.Engine;

/// <summary>Somebody has changed a Redis Cluster by hand.</summary>
public sealed class DriftTests
{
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
        var cluster = new LiveCluster(project);
        var edited = (await cluster.ShardAsync(1)).Master;
        var strayReplica = (await cluster.ShardAsync(2)).Replica;
        var id = await project.RedisAsync(edited, "CLUSTER MYID");
        await project.RedisAsync(edited, "ACL SETUSER intruder on nopass +@all");
        await project.RedisAsync(edited, "CONFIG SET timeout 77 maxmemory 100mb");
        foreach (var master in (await cluster.MastersAsync()).Prepend(edited).Distinct())
            await project.RedisAsync(master, $"CLUSTER SETSLOT 0 NODE {id}");
        await project.RedisAsync(strayReplica, $"CLUSTER REPLICATE {id}");
        await project.KubectlAsync("delete", "service", "orders");
        string[] found = [$"RI4644 {edited}: The user intruder", "setting timeout", "RI4645"];

        (await project.RunAsync("preview", "--expect-no-changes")).Failed(found);
        (await project.RunAsync("refresh", "--yes")).Succeeded().Says(found);
        (await project.RunAsync("up", "--yes")).Succeeded().Says("1 slot", "orders-service created");

        (await project.RunAsync("preview", "--refresh", "--expect-no-changes")).Succeeded().Says(
            "RI4645", $"is in shard 2 but replicates {edited}");
        (await project.RunAsync("preview", "--refresh", "--expect-no-changes", "--fail-on", "drift")).Refused(
            "RI6051", "drift: orders: RI4645", "drift: orders: RI3030");
        Assert.DoesNotContain("intruder", await project.RedisAsync(edited, "ACL USERS"));
        Assert.DoesNotContain("77", await project.RedisAsync(edited, "CONFIG GET timeout"));
        Assert.Equal(pods, await project.PodStartsAsync());
    }
}

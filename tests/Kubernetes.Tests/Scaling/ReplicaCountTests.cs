using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Scaling;

/// <summary>
/// Replicas come and go in two clusters while clients write. "orders" has a StatefulSet for each shard. "single" has
/// one StatefulSet, which numbers all pods consecutively, and also gets and loses a shard. The plans of "single"
/// depend on which pods are masters, so its masters aren't spread.
/// </summary>
public sealed class ReplicaCountTests : ProjectFixture
{
    private const int Keys = 100;

    [LabFact]
    public async Task Up_ReplicasOutAndIn_MovesNoSlotAndLosesNothing()
    {
        Write(replicas: 1, shardsOfSingle: 3);
        (await Project.UpAsync()).Succeeded();
        var orders = new LiveCluster(Project, "orders");
        var single = new LiveCluster(Project, "single");
        await using var ordersWorkload = await Workload.StartAsync(orders, Keys, TimeSpan.FromMilliseconds(10));
        await using var singleWorkload = await Workload.StartAsync(single, Keys, TimeSpan.FromMilliseconds(10));
        await singleWorkload.HasAllKeysAsync(Poll.Healing);

        Write(replicas: 2, shardsOfSingle: 3);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "orders-0-2, orders-1-2, orders-2-2 join; balanced", "single-6, single-7, single-8 join; balanced");
        await orders.IsEvenAsync(shards: 3, members: 9);
        await single.IsEvenAsync(shards: 3, members: 9);

        Write(replicas: 2, shardsOfSingle: 4);
        await Project.UpMovesWhatThePreviewSaysAsync();
        await single.IsEvenAsync(shards: 4, members: 12);

        // The last pods of "single" are the whole fourth shard. Replicas of the first two shards take their place.
        Write(replicas: 1, shardsOfSingle: 4);
        var shrunk = (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "single-8, single-9, single-10, single-11 leave, single-6 moves from shard 0 to 3, single-7 moves from "
            + "shard 1 to 3");
        Assert.Matches("orders.*no slot moves", shrunk.Output);
        Assert.Matches("orders.*no slot moved", shrunk.Output);
        Assert.Matches("single.*no slot moved", shrunk.Output);
        await orders.IsEvenAsync(shards: 3, members: 6);
        await single.IsEvenAsync(shards: 4, members: 8);

        Write(replicas: 1, shardsOfSingle: 3);
        await Project.UpMovesWhatThePreviewSaysAsync();
        await single.IsEvenAsync(shards: 3, members: 6);

        (await Project.RunAsync("up", "--yes", "--expect-no-changes")).Succeeded();
        Assert.Empty(await ordersWorkload.FindLostAsync());
        Assert.Empty(await singleWorkload.FindLostAsync());
    }

    private void Write(int replicas, int shardsOfSingle) => Project.WriteDeployments($$"""
        orders:
          topology: cluster
          replicasPerShard: {{replicas}}
          {{Small}}
          {{Claims}}
        single:
          topology: cluster
          workload: single
          spreadMasters: false
          shards: {{shardsOfSingle}}
          replicasPerShard: {{replicas}}
          {{Small}}
          {{Claims}}
        """);
}

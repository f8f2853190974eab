namespace Kubernetes.Tests.Scaling;

/// <summary>
/// The example cluster-on-claims: a shard comes and goes twice while clients write, first with plain <c>pulumi</c> and
/// then with <c>redisinfra</c>. Each is killed once while slots move.
/// </summary>
public sealed class ScaleTests : ProjectFixture
{
    private const int SlotsOfFourthShard = 4096;

    private LiveCluster Cluster => field ??= new LiveCluster(Project);

    [LabFact]
    public async Task Up_ShardsOutAndInAndOutAgain_MovesWhatPreviewSaidAndLosesNothing()
    {
        await Project.UsePlainPulumiAsync();
        Write(shards: 3);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says($"+ {CliProject.Resources} created");
        await using var workload = await Workload.StartAsync(Cluster);
        await workload.HasAllKeysAsync(Poll.Healing);

        await AddShardAsync();
        var claims = await ListPvcsAsync();
        await KillWhileShardLeavesAsync();
        (await Project.RunAsync("cancel", "--yes")).Succeeded();
        await FinishRemovalAsync();
        Assert.Equal(claims, await ListPvcsAsync());

        // The shard returns to the PVCs that were kept. After a kill, redisinfra needs no "cancel".
        Project.IsPlain = false;
        await AddShardAsync();
        Assert.Equal(claims, await ListPvcsAsync());
        await KillWhileShardLeavesAsync();
        await FinishRemovalAsync();
        Assert.Equal(claims, await ListPvcsAsync());

        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());

        Project.IsPlain = true;
        (await Project.RunAsync("refresh", "--yes", "--skip-preview")).Succeeded();
        (await Project.RunAsync("refresh", "--yes", "--skip-preview", "--expect-no-changes")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        Assert.NotNull(await Project.OutputAsync("endpoints", CliProject.Deployment));
        (await Project.RunAsync("destroy", "--yes")).Succeeded().Says($"- {CliProject.Resources} deleted");
    }

    private void Write(int shards) => Project.WriteScenario("cluster-on-claims", ("shards: 3", $"shards: {shards}"));

    private async Task AddShardAsync()
    {
        Write(shards: 4);
        await Project.UpMovesWhatThePreviewSaysAsync();
        await Cluster.IsEvenAsync(shards: 4, members: 8);
    }

    private async Task KillWhileShardLeavesAsync()
    {
        var masters = await Cluster.MastersAsync();
        var master = masters.Single(pod => pod.StartsWith("orders-3-", StringComparison.Ordinal));
        var leaving = (await Cluster.AddressesAsync())[master];
        Write(shards: 3);

        await using var run = Project.Start("up", "--yes", "--skip-preview");
        await run.WaitForAsync("orders-drain updating", Poll.Healing);
        await Cluster.KillWhenSlotsLeaveAsync(run, leaving, SlotsOfFourthShard);
    }

    private async Task FinishRemovalAsync()
    {
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await Cluster.IsEvenAsync(shards: 3, members: 6);
    }

    private async Task<string[]> ListPvcsAsync()
    {
        var claims = await Project.ListAsync("PersistentVolumeClaim");
        return [.. claims.Select(claim => $"{claim["metadata"]!["name"]} {claim["metadata"]!["uid"]}")];
    }
}

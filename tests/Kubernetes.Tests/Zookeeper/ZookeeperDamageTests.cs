namespace Kubernetes.Tests.Zookeeper;

/// <summary>Servers restart with a currentEpoch of 0, with which ZooKeeper refuses to start.</summary>
public sealed class ZookeeperDamageTests : NfsEnsemble
{
    [LabFact]
    public async Task Servers_WithDamagedFiles_HealWithALeader_AndOtherwiseWaitForARepair()
    {
        (await Project.UpAsync()).Succeeded();
        await using (var client = await ConnectAsync())
            await client.CreateAsync("/kept", "yes");

        await HealsByItselfAsync(Pod(1));
        await WaitsWithoutALeaderAsync();
        await WaitsOnAFaultyDiskAsync(Pod(1));

        await using var reader = await ConnectAsync();
        Assert.Equal("yes", await reader.ReadAsync("/kept"));
    }

    private async Task HealsByItselfAsync(string pod)
    {
        await DamageAsync(pod);

        await Project.WaitForLogAsync(pod, "but the other servers have a leader");
        await Project.WaitUntilReadyAsync(pod);
        (await Project.WaitUntilHealthyAsync()).Says("RI3607", "/data/version-2.damaged-");
        (await Project.RunAsync("repair", "data")).Succeeded().Says("RI3607", "No server has damaged files.");
    }

    /// <summary>The leader stays up, because an election would write the damaged files again.</summary>
    private async Task WaitsWithoutALeaderAsync()
    {
        var followers = (await RolesAsync()).Where(role => role.Value == "follower").Select(role => role.Key).ToArray();
        Assert.Equal(2, followers.Length);

        await DamageAsync(followers);

        foreach (var pod in followers)
            await Project.WaitForLogAsync(pod, "no other server has a leader");
        (await Project.RunAsync("status")).Failed("RI6060", "currentEpoch is 0");
        (await Project.RunAsync("repair", "data", "--yes")).Succeeded().Says("repaired. The damaged files are in");
        await Project.WaitUntilReadyAsync(Pod(0), Pod(1), Pod(2));
    }

    private async Task WaitsOnAFaultyDiskAsync(string pod)
    {
        Directory.CreateDirectory(Path.Combine(Export, DataFolder, pod, "version-2.damaged-1"));
        Directory.CreateDirectory(Path.Combine(Export, DataFolder, pod, "version-2.damaged-2"));

        await DamageAsync(pod);

        await Project.WaitForLogAsync(pod, "its disk may be faulty");
        (await Project.UpAsync()).Failed("RI4912", "RI6060");
        (await Project.RunAsync("repair", "data", "--discard", pod, "--yes")).Succeeded().Says("discarded");
        await Project.WaitUntilReadyAsync(pod);
        await Project.WaitUntilHealthyAsync();
    }

    private async Task DamageAsync(params string[] pods)
    {
        foreach (var pod in pods)
            await File.WriteAllTextAsync(Path.Combine(Export, DataFolder, pod, "version-2", "currentEpoch"), "0");
        await Project.DeletePodsAsync(pods);
    }
}

namespace Lab.Tests.Sentinel;

/// <summary>A master stops while its only replica is on a slow link. No volume has the keys.</summary>
public sealed class SlowReplicaTests
{
    private const string Name = "slow";
    private const int KilobytesPerSecond = 100;

    private static readonly string s_kilobyte = new('x', 1000);

    [LabFact]
    public Task Master_OfASentinelSet_StopsWithoutALoss() => RunAsync("sentinel", "replicas");

    [LabFact]
    [Trait("Category", "Soak")]
    public Task Master_OfACluster_StopsWithoutALoss() => RunAsync("cluster", "replicasPerShard");

    private static async Task RunAsync(string topology, string replicas)
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(Name, $$"""
            topology: {{topology}}
            {{replicas}}: 1
            storage: { ephemeral: {} }
            resources: { cpu: 20m, memory: 512Mi }
            """);
        (await project.UpAsync()).Succeeded();
        var target = topology == "cluster"
            ? await WriteTarget.ClusterAsync(project, Name)
            : await WriteTarget.ServiceAsync(project, Name);
        await using var writers = new NodeWriters(target, [Lab.Nodes[0]]);
        await writers.GoOnAsync(Poll.Healing);

        await project.ReportOnFailureAsync(async () =>
        {
            await DrainAsync(project);
            await DeleteAsync(project);
        });

        await writers.GoOnAsync(Poll.Healing);
        Assert.Empty(await writers.FindLostAsync());
    }

    /// <summary>The replica needs more time than a pod has to stop, so only the budget can save the keys.</summary>
    private static async Task DrainAsync(CliProject project)
    {
        const int Keys = 60 * KilobytesPerSecond;
        var shard = await LiveShard.FindAsync(project, Name);
        var (master, replica, _) = shard;
        await using (await PodFaults.SlowLinkAsync(replica.Uid, KilobytesPerSecond))
        {
            await shard.SendAsync("SET", Keys, s_kilobyte);
            await Poll.UntilAsync(
                async () => (await project.PodsAsync()).Any(pod => pod.Uid == replica.Uid && !pod.Ready),
                TimeSpan.FromSeconds(40), () => $"{replica.Name} is unready");
            (await project.RunAsync("status")).ExitedWith(3, $"RI4949 {replica.Name}");
            Assert.False(await project.TryEvictAsync(master));

            await project.EvictAsync(master);
            await WaitUntilReplacedAsync(project, master);
        }

        await HasAllAsync(project, Keys, s_kilobyte);
    }

    /// <summary>The replica needs more time than one switchover waits, but less than a pod has to stop.</summary>
    private static async Task DeleteAsync(CliProject project)
    {
        const int Keys = 12 * KilobytesPerSecond;
        var value = s_kilobyte.ToUpperInvariant();
        var shard = await LiveShard.FindAsync(project, Name);
        var (master, replica, _) = shard;
        await using (await PodFaults.SlowLinkAsync(replica.Uid, KilobytesPerSecond))
        {
            await shard.SendAsync("SET", Keys, value);
            await project.DeletePodsAsync(master.Name);
            await WaitUntilReplacedAsync(project, master);
        }

        await HasAllAsync(project, Keys, value);
    }

    private static Task WaitUntilReplacedAsync(CliProject project, LivePod old) => Poll.UntilAsync(
        async () => (await project.PodsAsync()).Any(pod => pod.Name == old.Name && pod.Uid != old.Uid),
        Poll.Healing, () => $"{old.Name} is replaced");

    private static async Task HasAllAsync(CliProject project, int keys, string value)
    {
        await project.WaitUntilHealthyAsync();
        Assert.Equal(keys, await (await LiveShard.FindAsync(project, Name)).CountAsync(keys, value));
    }
}

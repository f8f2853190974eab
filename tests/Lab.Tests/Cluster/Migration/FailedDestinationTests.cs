using RedisInfra.Redis.Resp;

namespace Lab.Tests.Cluster.Migration;

/// <summary>A member of a shard fails while keys arrive there.</summary>
[Collection(WholeLabCollection.Name)]
public sealed class FailedDestinationTests
{
    private const string Name = CliProject.Deployment;
    private const int Keys = 6_000;

    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(40);

    [LabTheory]
    [InlineData("", false)]
    [InlineData("image: docker.io/lab/redis:7.2", false)]
    [InlineData("engine: valkey", false)]
    [InlineData("", true)]
    public async Task ScaleOut_TheDestinationFailsAheadOfItsReplica_LosesNoKey(string setting, bool losesPower)
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(Name, $"topology: cluster\nresources: {{ cpu: 20m, memory: 512Mi }}\n{setting}");
        (await project.UpAsync()).Succeeded();
        Assert.Equal(Keys, await SendToAllAsync(project, "SETRANGE", "30000", "x"));

        await project.ReportOnFailureAsync(async () =>
        {
            project.Set($"{Name}.shards", "4");
            await using var up = project.Start("up", "--yes", "--skip-preview");
            await FailAheadOfReplicaAsync(project, losesPower);

            await AssertNoLossAsync(project, await up.EndAsync(CliProject.Limit));
        });
    }

    [LabFact]
    public async Task ScaleIn_TheDestinationLosesTheReplicaThatItNeeds_LosesNoKey()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(Name, """
            topology: cluster
            shards: 4
            resources: { cpu: 20m, memory: 512Mi }
            config: { min-replicas-to-write: "1" }
            """);
        (await project.UpAsync()).Succeeded();
        Assert.Equal(Keys, await SendToAllAsync(project, "SETRANGE", "30000", "x"));
        var shard = await LiveShard.FindAsync(project, Name);
        await using var master = shard.Connect(shard.Master);
        var ownKeys = await master.SaysAsync("DBSIZE");

        await project.ReportOnFailureAsync(async () =>
        {
            project.Set($"{Name}.shards", "3");
            await using var up = project.Start("up", "--yes", "--skip-preview");
            var deadline = Timeline.Now + Poll.Healing;
            while (await master.SaysAsync("DBSIZE") == ownKeys)
                Assert.True(Timeline.Now < deadline, "no key arrives");
            PodFaults.KillProcess(shard.Replica.Uid);

            await AssertNoLossAsync(project, await up.EndAsync(CliProject.Limit));
        });
    }

    private static async Task AssertNoLossAsync(CliProject project, CliResult first)
    {
        Timeline.Print($"exit code {first.Exit}\n{first.Output}");
        Assert.DoesNotContain("RI3257", first.Output);

        await Poll.UntilAsync(async () => (await project.UpAsync()).Exit == 0, Poll.Healing, () => "a whole up");
        (await project.WaitUntilHealthyAsync()).Succeeded();
        Assert.Equal(Keys, await SendToAllAsync(project, "STRLEN"));
    }

    private static async Task FailAheadOfReplicaAsync(CliProject project, bool losesPower)
    {
        await project.WaitUntilReadyAsync($"{Name}-3-0", $"{Name}-3-1");
        var pods = (await project.PodsAsync()).ToDictionary(pod => pod.Name);
        var shard = new LiveShard(
            pods[$"{Name}-3-0"], pods[$"{Name}-3-1"], await project.SecretAsync($"{Name}-auth", "password"));
        await using var node = new LabNodeFaults(
            (await project.NodePodsAsync()).Single(pod => pod.Name == shard.Master.Name).Node);

        // With MIGRATE, a single slot comes first, and the replica must confirm it.
        await using var master = shard.Connect(shard.Master);
        var deadline = Timeline.Now + Poll.Healing;
        while (await master.AskAsync("DBSIZE") is null or { Length: 1 })
            Assert.True(Timeline.Now < deadline, "no key arrives");

        Task fault;
        await using (await PodFaults.StopProcessAsync(shard.Replica.Uid))
        {
            await Task.Delay(TimeSpan.FromSeconds(4));
            fault = losesPower ? node.PowerOffAsync() : ServerFault.CauseAsync(ServerFault.Hang, shard.Master, s_fault);
            await (losesPower ? fault : Task.Delay(TimeSpan.FromMilliseconds(500)));
        }

        await (losesPower ? Task.Delay(s_fault) : fault);
    }

    /// <summary>Sends each master the command for every key.</summary>
    /// <returns>For how many keys a master has answered with a length.</returns>
    private static async Task<int> SendToAllAsync(CliProject project, string command, params string[] arguments)
    {
        var password = await project.SecretAsync($"{Name}-auth", "password");
        var count = 0;
        foreach (var master in await new LiveServers(project, Name).MastersAsync())
        {
            await using var client = new ProxyClient(master.Address, LiveCluster.RedisPort, password);
            foreach (var keys in Enumerable.Range(0, Keys).Chunk(500))
            {
                var replies = await client.SendAsync(
                    [.. keys.Select(key => RespCommand.Create([command, $"k:{key}", .. arguments]))]);
                count += replies.Count(reply => reply is { IsError: false, Integer: > 0 });
            }
        }

        return count;
    }
}

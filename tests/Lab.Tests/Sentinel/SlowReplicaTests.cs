using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Sentinel;

/// <summary>A master stops while its only replica is on a slow link. No volume has the keys.</summary>
public sealed class SlowReplicaTests
{
    private const string Name = "slow";
    private const int KilobytesPerSecond = 100;

    /// <summary>In a cluster, these keys are all in the first shard.</summary>
    private const string Key = "{b}";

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
        var (master, replica) = await FindShardAsync(project);
        await using (await PodFaults.SlowLinkAsync(replica.Uid, KilobytesPerSecond))
        {
            await SendAsync(project, master, "SET", Keys, s_kilobyte);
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
        var (master, replica) = await FindShardAsync(project);
        await using (await PodFaults.SlowLinkAsync(replica.Uid, KilobytesPerSecond))
        {
            await SendAsync(project, master, "SET", Keys, value);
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
        var (master, _) = await FindShardAsync(project);
        var replies = await SendAsync(project, master, "GET", keys);
        Assert.Equal(keys, replies.Count(reply => reply.Kind == RespKind.Bulk && reply.Text == value));
    }

    /// <summary>The two members that have the keys.</summary>
    private static async Task<(LivePod Master, LivePod Replica)> FindShardAsync(CliProject project)
    {
        var members = (await project.PodsAsync(CliProject.MemberLabels(Name))).OrderBy(pod => pod.Name).ToList();
        await using var first = await ConnectAsync(project, members[0]);
        var isFirstMaster = InfoText.Parse(await first.SaysAsync("INFO", "replication")).Text("role") == "master";
        return isFirstMaster ? (members[0], members[1]) : (members[1], members[0]);
    }

    /// <summary>Sends a command for each key.</summary>
    private static async Task<RespValue[]> SendAsync(
        CliProject project, LivePod pod, string command, int keys, params string[] arguments)
    {
        await using var client = await ConnectAsync(project, pod);
        var replies = await client.SendAsync(
            [.. Enumerable.Range(0, keys).Select(key => RespCommand.Create([command, $"{Key}{key}", .. arguments]))]);
        Assert.DoesNotContain(replies, reply => reply.IsError);
        return replies;
    }

    private static async Task<ProxyClient> ConnectAsync(CliProject project, LivePod pod) =>
        new(pod.Address, LiveCluster.RedisPort, await project.SecretAsync($"{Name}-auth", "password"));
}

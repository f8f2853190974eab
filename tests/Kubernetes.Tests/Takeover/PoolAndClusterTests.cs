using Xunit.Abstractions;
using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Takeover;

/// <summary>A pool of four shards becomes a cluster of three. At the same time, a cluster gets another name.</summary>
public sealed class PoolAndClusterTests(ITestOutputHelper output) : OwnDeploymentLab(output)
{
    [LabFact]
    public async Task Up_BothBecomeNewClusters_LosesNoWrite_AndOldPodsTakeNoWritesAfterARestart()
    {
        var cluster = $"{LinesOf("cluster")}\nreplicasPerShard: 0";
        var pool = ("pool", $"{OpenPool(4)}\nkeepServices: true");
        var old = ("old", $"{cluster}\nkeepServices: true");
        Write(pool, old);
        (await Project.UpAsync()).Succeeded();
        await Keys.FillAsync(await Project.AddressAsync("pool"), 22121, KeyCount, isProxy: true);
        await Keys.FillAsync(CliProject.MemberLabels("old"), KeyCount);
        var keysOfPool = await DigestAsync("pool");
        var keysOfCluster = await DigestAsync("old");
        var poolClient = await ClientApp.InsideAsync(Project, "pool/a", TimeSpan.FromMilliseconds(15));
        Clients.Add(poolClient);
        await StartClientsAsync($"old:6379,password={Password}", ",cluster=yes");

        var renamed = $"{cluster}\naliases: [ old ]";
        Write(
            pool,
            old,
            ("from-pool", $"{cluster}\ntakeOver: {{ deployment: pool, allowClientChanges: true, {LongPause} }}"),
            ("renamed", $"{renamed}\ntakeOver: {{ deployment: old, {LongPause} }}"));
        (await UpAsync()).Says("they need support for Redis Cluster");
        await poolClient.ConnectAsync("from-pool");
        await OldPodsStayFencedAfterARestartAsync();

        Write(("from-pool", cluster), ("renamed", renamed));
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(keysOfPool, await DigestAsync("from-pool"));
        Assert.Equal(keysOfCluster, await DigestAsync("renamed"));
    }

    private async Task OldPodsStayFencedAfterARestartAsync()
    {
        var pods = await Project.PodsAsync(CliProject.MemberLabels("old"));
        await Project.DeletePodsAsync([.. pods.Select(pod => pod.Name)]);
        foreach (var pod in pods)
            Assert.EndsWith("99", await ReadFenceAsync(pod.Name));
    }

    /// <summary>Waits until the server answers. A fenced server may never become ready.</summary>
    private async Task<string> ReadFenceAsync(string pod)
    {
        var command = $"REDISCLI_AUTH={Password} redis-cli CONFIG GET min-replicas-to-write";
        var answer = "";
        await Poll.UntilAsync(
            async () => await Record.ExceptionAsync(AskAsync) is null, Poll.Healing, () => $"the server of {pod}");
        return answer;

        async Task AskAsync() => answer = await Project.ShellAsync(pod, command);
    }
}

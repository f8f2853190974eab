namespace Kubernetes.Tests.Changes;

/// <summary>A change that failed or was stopped is taken back by the stack file from before, with one <c>up</c>.
/// </summary>
public sealed class TakeBackTests
{
    /// <summary>Only a server that starts finds out that this can't be.</summary>
    private const string Broken = "config: { tcp-backlog: many }";
    private const int Keys = 100;
    private const int Port = 6379;

    [LabFact]
    public async Task Up_OldFileAfterServersThatCantStart_RestartsOnlyThose()
    {
        await using var project = await CliProject.CreateAsync();
        var cluster = new LiveCluster(project);
        await using var keys = new KeyClient(cluster);
        (await project.UpAsync()).Succeeded();
        await keys.SetAsync("key", "value");
        var before = await project.ObjectsAsync();

        project.Write(Broken);
        (await project.UpAsync()).Failed("tcp-backlog");
        project.Write();
        (await project.RunAsync("up", "--yes")).Succeeded();

        await cluster.IsWholeAsync(Poll.Healing);
        Assert.Equal("value", await keys.GetAsync("key"));
        // Only the first one had been changed.
        var after = await project.ObjectsAsync();
        Assert.Empty(before.Keys.Except(after.Keys));
        Assert.Equal(5, LiveCluster.Pods.Count(pod => before[$"Pod/{pod}"].Uid == after[$"Pod/{pod}"].Uid));
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await StartsAgainAsync(project, LiveCluster.Pods.First());
    }

    /// <summary>An ordered set waits for its pod, whatever is declared by then.</summary>
    [LabFact]
    public async Task Up_OldFileAfterASingleServerThatCantStart_ServesItsDataAgain()
    {
        await using var project = await CliProject.CreateAsync();
        Write(project);
        (await project.UpAsync()).Succeeded();
        await using (var client = await project.ConnectAsync("cache", Port))
            await client.WriteAsync("key", Keys, Poll.Healing);

        Write(project, Broken);
        Write(project, $"{Broken}\nallowDataLoss: {(await project.UpAsync()).Failed("RI4813 ").Consent}");
        (await project.UpAsync()).Failed("tcp-backlog");
        Write(project);
        (await project.RunAsync("up", "--yes")).Succeeded();

        await using (var client = await project.ConnectAsync("cache", Port))
            await client.HasAllAsync("key", Keys);
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await StartsAgainAsync(project, "cache-0");
    }

    [LabTheory]
    [InlineData("PodFiles orders-config updating")]
    [InlineData("PodFiles orders-config updated")]
    [InlineData("StatefulSet orders-shard-0 updating")]
    public async Task Up_OldFileAfterCtrlC_IsAsBefore(string moment)
    {
        await using var project = await CliProject.CreateAsync();
        project.Write(replicas: 0);
        (await project.UpAsync()).Succeeded();
        var before = await project.ObjectsAsync();

        project.Write("nodeTimeout: 5s", replicas: 0);
        await using (var run = project.Start("up", "--yes", "--skip-preview"))
        {
            await run.WaitForAsync(moment, Poll.Healing);
            await run.InterruptAsync();
            (await run.EndAsync(Poll.Healing)).Failed();
        }

        project.Write(replicas: 0);
        (await project.RunAsync("up", "--yes")).Succeeded();

        Assert.Empty(before.Keys.Except((await project.ObjectsAsync()).Keys));
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await StartsAgainAsync(project, "orders-0-0");
    }

    private static void Write(CliProject project, string more = "") => project.WriteDeployment("cache", $$"""
        topology: standalone
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, memory: 128Mi }
        {{more}}
        """);

    /// <summary>What the pod mounts is there.</summary>
    private static async Task StartsAgainAsync(CliProject project, string name)
    {
        var old = (await project.PodsAsync()).Single(pod => pod.Name == name);
        await project.KubectlAsync("delete", "pod", name, "--wait=false");
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(pod => pod.Name == name && pod.Uid != old.Uid && pod.Ready),
            Poll.Healing, () => $"another {name} that is ready");
    }
}

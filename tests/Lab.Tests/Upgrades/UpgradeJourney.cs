using RedisInfra.Cli.Tests.Upgrades;

namespace Lab.Tests.Upgrades;

/// <summary>
/// The promises of docs/reference/compatibility.md, for a Redis Cluster, a Sentinel set and a stopped server.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed class UpgradeJourney(Journey.State state) : Journey(state)
{
    private const string Next = "1.999.0";
    private const string InStatefulSet = "statefulset.kubernetes.io/pod-name";

    private SmallStack All => new(Project, "cluster", "sentinel", "standalone");

    [Step]
    public async Task NextVersion_WithTheSameAgent_RestartsNoPod()
    {
        var before = await Project.PodStartsAsync();

        await UpAsync(await BuildAsync(NextVersion.NewInput));
        await UpAsync(CliRun.Launcher);

        Assert.Equal(before, await Project.PodStartsAsync());
    }

    [Step]
    public async Task NextVersion_WithANewAgent_AndBack_LosesNoWrite()
    {
        var next = await BuildAsync([.. NextVersion.NewInput, .. NextVersion.NewAgent]);

        Project.Set("cluster.note", "new");
        await ReplacesAllAgentsAsync(next);
        Assert.Null(await Project.GetAsync("Pod", "standalone-0"));
        var logs = await AgentLogAsync("sentinel-0") + await AgentLogAsync("sentinel-1");
        Assert.Contains(NextVersion.SentNewValue, logs);

        Project.Set("cluster.note", null);
        Project.Set("standalone.stopped", null);
        await OlderVersionRefusesAsync();

        // This takes the new input out of the state, and starts the server with the new agent.
        await UpAsync(next);
        await ReplacesAllAgentsAsync(CliRun.Launcher);

        await All.HasKeysAsync();
        (await Project.RunAsync("status")).Succeeded();
    }

    protected override async Task DeployAsync()
    {
        All.Declare();
        Project.Set("cluster.replicasPerShard", "1");
        await UpAsync(CliRun.Launcher);
        await All.WriteKeysAsync();
        Project.Set("standalone.stopped", "true");
        await UpAsync(CliRun.Launcher);
    }

    /// <returns>The command line of the next version.</returns>
    private async Task<string> BuildAsync(IEnumerable<SourcePatch> patches)
    {
        var sources = Project.Own(new SourceCopy(patches));
        return Path.Combine(await sources.BuildAsync("RedisInfra.Cli", Next), "redisinfra");
    }

    private async Task UpAsync(string tool)
    {
        Project.Tool = tool;
        (await Project.UpAsync()).Succeeded();
    }

    private Task<string> AgentLogAsync(string pod) => Project.KubectlAsync("logs", pod, "-c", "agent");

    private async Task OlderVersionRefusesAsync()
    {
        var objects = await Project.ObjectsAsync();
        var pulumiState = await File.ReadAllTextAsync(Project.StateFile);
        Project.Tool = CliRun.Launcher;

        (await Project.UpAsync()).Refused("RI5003", Next);
        (await Project.RunAsync("destroy", "--yes")).Refused("RI5003", Next);

        Assert.Equal(objects, await Project.ObjectsAsync());
        Assert.Equal(pulumiState, await File.ReadAllTextAsync(Project.StateFile));
    }

    private async Task ReplacesAllAgentsAsync(string tool)
    {
        var before = await Project.PodsAsync(InStatefulSet);
        var update = new SmallStack(Project, "cluster", "sentinel").LosesNoWriteAsync(() => UpAsync(tool));

        // The pods are watched all the time, because a replaced pod takes its count of restarts with it.
        var crashed = new HashSet<string>();
        while (!update.IsCompleted)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500));
            crashed.UnionWith(await FindRestartedAgentsAsync());
        }

        Assert.Empty(crashed);
        await update;
        await Assert.AllAsync(before, async pod => Assert.NotEqual(pod.Uid, await Project.UidAsync(pod.Name)));
    }

    private async Task<IEnumerable<string>> FindRestartedAgentsAsync() =>
        from pod in await Project.ListAsync("Pod", InStatefulSet)
        from container in pod["status"]!["initContainerStatuses"]?.AsArray() ?? []
        where (int)container!["restartCount"]! > 0
        select (string)pod["metadata"]!["name"]!;
}

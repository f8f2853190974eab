namespace Lab.Tests.Preflight;

/// <summary>
/// docs/reference/platforms.md, imitated: a webhook changes all pods, new pods wait for a node, and the user has
/// only the published Role. Each command must pass at its first try.
/// </summary>
public sealed class ManagedClusterJourney(Journey.State state) : Journey(state)
{
    private const string Waits = "no node takes the pod";

    /// <summary>Longer than the grace period of reasons that Kubernetes doesn't retry.</summary>
    private static readonly TimeSpan s_nodeDelay = TimeSpan.FromSeconds(90);

    private static readonly string[] s_names = ["cluster", "sentinel"];

    protected override bool HasClusterRole => false;

    private SmallStack Stack => new(Project, s_names);

    [Step]
    public async Task Up_ChangesTheCpuWhileANodeStarts_NeedsNoTestPod()
    {
        // Less CPU, because more would need no restart.
        Stack.Set("resources.cpu", "9m");

        var result = await WithNewNodeAsync("up", "--yes");

        Assert.DoesNotContain("test pod", result.Output);
        await AssertSettledAsync();
    }

    [Step]
    public async Task Up_Scales_KeepsTheKeys()
    {
        Project.Set("cluster.shards", "4");
        Project.Set("sentinel.replicas", "2");

        (await Project.RunAsync("up", "--yes")).Succeeded();

        await AssertSettledAsync();
    }

    [Step]
    public async Task Backup_WaitsForANode_AndIsRestoredAfterADestroy()
    {
        await WithNewNodeAsync("backup run", "cluster");
        (await Project.RunAsync("backup run", "sentinel")).Succeeded();

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        await Project.WaitUntilOnlyAsync([.. s_names.Select(name => $"PersistentVolumeClaim/backups-{name}")]);

        foreach (var name in s_names)
            Project.Set($"{name}.restore", $"{{ from: {TargetOf(name)}, backup: latest }}");
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await AssertSettledAsync();
    }

    [Step]
    public async Task Commands_NoNodeComes_GiveUpAfterTheStartTimeout()
    {
        Stack.Set("pod.startTimeout", "20s");
        (await Project.UpAsync()).Succeeded();
        Project.Set("cluster.shards", "5");

        await WithEmptyNodePoolAsync(async addNodes =>
        {
            (await Project.RunAsync("backup run", "sentinel")).Failed("raise pod.startTimeout");
            (await Project.UpAsync()).Failed("isn't ready after 2", "raise pod.startTimeout");

            await addNodes();
            Stack.Set("pod.startTimeout", null);
            return (await Project.UpAsync()).Succeeded();
        });

        await AssertSettledAsync();
    }

    protected override async Task DeployAsync()
    {
        await Project.Own(new PodWebhook(Project.Namespace)).RegisterAsync();
        Stack.Declare();
        Stack.Set("storage.claims.retentionPolicy", "Delete");
        foreach (var name in s_names)
        {
            await Project.CreateClaimAsync($"backups-{name}");
            Project.Set($"{name}.backups", $"{{ to: {TargetOf(name)}, schedule: {BackupLab.InTwelveHours} }}");
        }

        await WithNewNodeAsync("up", "--yes");
        await Stack.WriteKeysAsync();
        await AssertSettledAsync();
    }

    private static string TargetOf(string name) => $"{{ claim: {{ name: backups-{name} }} }}";

    /// <summary>Runs a command whose pods only get a node some time after it has said that they wait for one.</summary>
    private Task<CliResult> WithNewNodeAsync(string verb, params string[] more) => WithEmptyNodePoolAsync(
        async addNodes =>
        {
            await using var run = Project.Start(verb, more);
            await run.WaitForAsync(Waits, CliProject.Limit);
            await Task.Delay(s_nodeDelay);
            await addNodes();
            return (await run.EndAsync(CliProject.Limit)).Succeeded();
        });

    /// <summary>No node takes a new pod until the commands call the function that they are given.</summary>
    private async Task<CliResult> WithEmptyNodePoolAsync(Func<Func<Task>, Task<CliResult>> commands)
    {
        var webhook = Owned<PodWebhook>();
        var label = $"example.com/pool-{Guid.NewGuid():N}";
        webhook.RequiredNodeLabel = label;
        try
        {
            return await commands(() => Lab.KubectlAsync("label", "nodes", "--all", $"{label}=yes"));
        }
        finally
        {
            webhook.RequiredNodeLabel = null;
            await Lab.TryKubectlAsync("label", "nodes", "--all", $"{label}-");
        }
    }

    private async Task AssertSettledAsync()
    {
        await Stack.HasKeysAsync();
        (await Project.RunAsync("status")).Succeeded();
        (await Project.RunAsync("up", "--yes", "--refresh", "--expect-no-changes")).Succeeded();
    }
}

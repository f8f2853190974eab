using RedisInfra.Cli.Tests.Upgrades;

namespace Lab.Tests.Upgrades;

/// <summary>
/// What no baseline can show: how today's code behaves as the older of two versions. The newer one is made by patches.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed class NextVersionTests
{
    private const string Next = "1.999.0";

    [LabFact]
    public async Task NextVersion_WithANewInputAndAgent_IsRefusedOrUnderstood_AndGoingBackLosesNoWrite()
    {
        await using var project = await CliProject.CreateAsync();
        var stack = new SmallStack(project, "sentinel");
        stack.Declare();
        (await project.UpAsync()).Succeeded();
        await stack.WriteKeysAsync();
        var sources = project.Own(new SourceCopy([.. NextVersion.NewInput, .. NextVersion.NewAgent]));
        var next = Path.Combine(await sources.BuildAsync("RedisInfra.Cli", Next), "redisinfra");

        project.Set("sentinel.note", "new");
        await ReplacesAllAgentsAsync(next);
        var logs = await AgentLogAsync("sentinel-0") + await AgentLogAsync("sentinel-1");
        Assert.Contains(NextVersion.SentNewValue, logs);

        project.Set("sentinel.note", null);
        await OlderVersionRefusesAsync(project);

        // This takes the new input out of the state.
        await UpAsync(next);
        await ReplacesAllAgentsAsync(CliRun.Launcher);
        (await project.RunAsync("status")).Succeeded();

        Task<string> AgentLogAsync(string pod) => project.KubectlAsync("logs", pod, "-c", "agent");

        async Task UpAsync(string tool)
        {
            project.Tool = tool;
            (await project.UpAsync()).Succeeded();
        }

        async Task ReplacesAllAgentsAsync(string tool)
        {
            var before = await project.PodsAsync(AgentRestarts.InStatefulSet);
            await AgentRestarts.NoneDuringAsync(project, stack.LosesNoWriteAsync(() => UpAsync(tool)));
            await Assert.AllAsync(before, async pod => Assert.NotEqual(pod.Uid, await project.UidAsync(pod.Name)));
        }
    }

    private static async Task OlderVersionRefusesAsync(CliProject project)
    {
        var objects = await project.ObjectsAsync();
        var pulumiState = await File.ReadAllTextAsync(project.StateFile);
        project.Tool = CliRun.Launcher;

        (await project.UpAsync()).Refused("RI5003", Next);
        (await project.RunAsync("destroy", "--yes")).Refused("RI5003", Next);

        Assert.Equal(objects, await project.ObjectsAsync());
        Assert.Equal(pulumiState, await File.ReadAllTextAsync(project.StateFile));
    }
}

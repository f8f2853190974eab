namespace Kubernetes.Tests.Engine;

/// <summary>What up refuses: with words that help, an exit code that says so, and nothing touched.</summary>
public sealed class RefusalTests : ProjectFixture
{
    private static readonly TimeSpan s_pullLimit = TimeSpan.FromSeconds(180);

    [LabFact]
    public async Task Up_ImageThatCannotBePulled_SaysWhyAndConvergesWithTheRightOne()
    {
        Project.Write("image: nowhere.invalid/redis:7");
        await using var run = Project.Start("up", "--yes", "--skip-preview");
        (await run.EndAsync(s_pullLimit)).Failed("image \"nowhere.invalid/redis:7\" can't be pulled");

        Project.Write();
        (await Project.UpAsync()).Succeeded().Says("3 masters and 3 replicas");
        await new LiveCluster(Project).IsWholeAsync(Poll.Healing);

        await StateIsGuardedAsync();
    }

    /// <summary>On the deployed stack: a wrong passphrase and a damaged state stop every command.</summary>
    private async Task StateIsGuardedAsync()
    {
        var objects = (await Project.ObjectsAsync()).Order(s_byName).ToList();
        var state = await File.ReadAllTextAsync(Project.StateFile);
        Project.Environment["PULUMI_CONFIG_PASSPHRASE"] = "another";
        (await Project.UpAsync()).Refused("RI5005");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI5005");
        Project.Environment["PULUMI_CONFIG_PASSPHRASE"] = "end to end";
        Assert.Equal(state, await File.ReadAllTextAsync(Project.StateFile));

        var half = state[..(state.Length / 2)];
        await File.WriteAllTextAsync(Project.StateFile, half);
        (await Project.UpAsync()).Refused("RI6023", "failed to load checkpoint");
        (await Project.RunAsync("destroy", "--yes")).Refused("RI6023");
        Assert.Equal(half, await File.ReadAllTextAsync(Project.StateFile));
        Assert.Equal(objects, (await Project.ObjectsAsync()).Order(s_byName));

        await File.WriteAllTextAsync(Project.StateFile, state);
        (await Project.UpAsync()).Succeeded().Says($"{CliProject.Resources} unchanged");
    }

    private static readonly IComparer<KeyValuePair<string, (string, string)>> s_byName =
        Comparer<KeyValuePair<string, (string, string)>>.Create((x, y) => string.CompareOrdinal(x.Key, y.Key));
}

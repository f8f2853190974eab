namespace Kubernetes.Tests.Engine;

/// <summary>What destroy leaves, and that killing up or destroy at any moment does no harm.</summary>
public sealed class DestroyTests
{
    private const string Unchanged = $"{CliProject.Resources} unchanged";
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(180);

    [LabFact]
    public async Task Destroy_IsRefusedDuringAnUp_AndLaterKeepsThePvcsAndNamesThem()
    {
        await using var project = await CliProject.CreateAsync();
        await UpLocksOutOtherCommandsAsync(project);

        var output = (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded().Says(
            $"- {CliProject.Resources} deleted", "declared to outlive it", "kubectl get pvc");

        await project.WaitUntilOnlyAsync([.. LiveCluster.Pods.Select(p => $"PersistentVolumeClaim/data-{p}")]);
        output.Says([.. LiveCluster.Pods.Select(p => $"data-{p}")]);
        (await project.RunAsync("destroy", "--yes")).Succeeded();
    }

    [LabFact]
    public async Task UpAndDestroy_KilledAtManyMoments_Converge()
    {
        await using var project = await CliProject.CreateAsync();
        project.Write(claims: "size: 100Mi, retentionPolicy: Delete");
        var seen = new Dictionary<string, string>();
        await KillAsync(project, "up", Wait(0.3), seen);
        await KillAsync(project, "up", Wait(1), seen);
        await KillAsync(project, "up", Says("Service orders-nodes creating"), seen);
        await KillAsync(project, "up", Says("StatefulSet orders-shard-0 creating"), seen);
        await KillAsync(project, "up", Wait(3), seen);
        await KillAsync(project, "up", Says("Topology orders-topology creating"), seen);
        await KillAsync(project, "up", Wait(1.5), seen);

        // A kill while Pulumi saves the state leaves this file empty, but rarely hits that moment.
        await File.WriteAllTextAsync($"{project.StateFile}.attrs", "");

        (await project.UpAsync()).Succeeded();

        var objects = await project.ObjectsAsync();
        Assert.All(seen, o => Assert.Equal(o.Value, objects[o.Key].Uid));
        Assert.Equal(ExpectedObjects, objects.Keys.Where(k => !k.Contains("-token-", StringComparison.Ordinal))
            .GroupBy(k => k.Split('/')[0]).ToDictionary(g => g.Key, g => g.Count()).Order(s_byKind));
        await new LiveCluster(project).IsWholeAsync(Poll.Healing);
        (await project.RunAsync("up", "--yes", "--skip-preview")).Succeeded().Says(Unchanged);

        await KillAsync(project, "destroy", Wait(0.3), null);
        await KillAsync(project, "destroy", Wait(1), null);
        await KillAsync(project, "destroy", Says("StatefulSet orders-shard-0 deleting"), null);
        await KillAsync(project, "destroy", Wait(3), null);
        (await project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        await project.WaitUntilOnlyAsync();
    }

    private static readonly IComparer<KeyValuePair<string, int>> s_byKind =
        Comparer<KeyValuePair<string, int>>.Create((x, y) => string.CompareOrdinal(x.Key, y.Key));

    private static readonly Dictionary<string, int> s_expected = new()
    {
        ["ConfigMap"] = 1,
        ["NetworkPolicy"] = 1,
        ["PersistentVolumeClaim"] = 6,
        ["Pod"] = 6,
        ["PodDisruptionBudget"] = 3,
        ["Secret"] = 10,
        ["Service"] = 8,
        ["ServiceAccount"] = 1,
        ["StatefulSet"] = 3,
    };

    private static IEnumerable<KeyValuePair<string, int>> ExpectedObjects => s_expected.Order(s_byKind);

    private static async Task UpLocksOutOtherCommandsAsync(CliProject project)
    {
        await using var first = project.Start("up", "--yes", "--skip-preview");
        await first.WaitForAsync("creating", s_deadline);
        // However slow the others are, it doesn't end before.
        var resume = await first.SuspendAsync("--config-file");
        var second = await project.RunAsync("up", "--yes", "--skip-preview");
        var destroy = await project.RunAsync("destroy", "--yes", "--skip-preview");
        Assert.False(first.HasExited, first.Text);
        await resume();
        string[] holder = ["RI5002", $" of {Environment.UserName} on {Environment.MachineName} since "];
        second.Failed(holder);
        destroy.Failed(holder);
        (await first.EndAsync(s_deadline)).Succeeded();
    }

    private static Func<CliRun, Task> Wait(double seconds) => _ => Task.Delay(TimeSpan.FromSeconds(seconds));

    private static Func<CliRun, Task> Says(string text) => run => run.WaitForAsync(text, s_deadline);

    /// <summary>Kills the verb at a moment; what then exists is added to <paramref name="seen"/>.</summary>
    private static async Task KillAsync(
        CliProject project, string verb, Func<CliRun, Task> moment, Dictionary<string, string>? seen)
    {
        await using var run = project.Start(verb, "--yes", "--skip-preview");
        await moment(run);
        await run.KillAsync();
        if (seen is null)
            return;

        foreach (var (name, (uid, _)) in await project.ObjectsAsync())
            Assert.True(seen.TryAdd(name, uid) || seen[name] == uid, $"{name} was made twice:\n{run.Text}");
    }
}

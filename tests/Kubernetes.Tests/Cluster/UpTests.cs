using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Cluster;

/// <summary>
/// A deployed cluster: what up says and makes, that it stays as it is, and that it keeps every acknowledged key.
/// </summary>
public sealed class UpTests(DeployedProject deployed) : IClassFixture<DeployedProject>
{
    private const string Unchanged = $"{CliProject.Resources} unchanged";
    private const int Tries = 3;
    private static readonly string[] s_withStatus = ["Pod", "StatefulSet", "PodDisruptionBudget"];

    private CliProject Project => deployed.Project;

    private LiveCluster Cluster => deployed.Cluster;

    [LabFact]
    public async Task Up_FromNothing_EndsWithAFormedCluster()
    {
        deployed.FirstUp.Succeeded().Says(
            "Effects: ", $"+ {CliProject.Resources} created", "3 masters and 3 replicas",
            $"{CliProject.Deployment}: \"{CliProject.Deployment}.{Project.Namespace}.svc:6379\"",
            "connectionStrings", "[secret]");
        Assert.DoesNotContain(await Cluster.PasswordAsync(), deployed.FirstUp.Output, StringComparison.Ordinal);
        await Cluster.IsWholeAsync(Poll.Healing);
        Assert.Equal(LiveCluster.Pods.Order(), (await Cluster.AddressesAsync()).Keys.Order());
    }

    [LabFact]
    public async Task Up_Again_WritesNothing()
    {
        for (var left = Tries; ; left--)
        {
            await Cluster.IsWholeAsync(Poll.Healing);
            await SaveAllAsync();
            var (objects, loose, writes) = (await ObjectsAsync(false), await ObjectsAsync(true), await WritesAsync());

            (await Project.RunAsync("up", "--yes", "--expect-no-changes")).Succeeded().Says(Unchanged);

            Assert.Equal(objects, await ObjectsAsync(false));
            string[] before = [.. loose, .. writes];
            string[] after = [.. await ObjectsAsync(true), .. await WritesAsync()];
            // A pod that misses a probe changes by itself; up would change it each time.
            if (left > 1 && !before.SequenceEqual(after))
                continue;
            Assert.Equal(before, after);
            return;
        }
    }

    [LabFact]
    public async Task Up_ExpectsNoChangesButHasSome_ChangesNothing()
    {
        var (declared, pods) = (await File.ReadAllTextAsync(Project.StackFile), await Project.PodStartsAsync());
        await File.WriteAllTextAsync(Project.StackFile, declared.Replace("cpu: 20m", "cpu: 21m"));

        var result = await Project.RunAsync("up", "--yes", "--expect-no-changes");

        await File.WriteAllTextAsync(Project.StackFile, declared);
        result.Refused("RI6051 ");
        Assert.Equal(pods, await Project.PodStartsAsync());
    }

    [LabFact]
    public async Task Refresh_OfWhatIsThere_FindsNoChange()
    {
        (await Project.RunAsync("refresh", "--yes")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded().Says(Unchanged);
    }

    [LabFact]
    public async Task Status_ShowsEveryMember()
    {
        await Cluster.IsWholeAsync(Poll.Healing);
        var text = await Project.RunAsync("status");
        text.Succeeded().Says([.. LiveCluster.Pods, "16384 of 16384 slots", "master"]);
        var json = JsonNode.Parse((await Project.RunAsync("status", "--json")).Succeeded().Output)!;
        Assert.True((bool)json["ok"]!);
        var cluster = json["deployments"]!.AsArray().Single()!["tables"]!.AsArray().Single()!;
        var members = cluster["rows"]!.AsArray();
        Assert.Equal(16384, members.Sum(m => (int)m!["slots"]!));
        Assert.All(members, m => Assert.NotNull(m!["node"]));
        Assert.Equal(LiveCluster.Pods.Order(), members.Select(m => (string)m!["pod"]!).Order());
        Assert.Equal(3, members.Count(m => (string)m!["role"]! == "master"));
    }

    [LabFact]
    public async Task PodDeleted_EachInTurn_LosesNoAcknowledgedKey()
    {
        await Cluster.IsWholeAsync(Poll.Healing);
        await using var workload = await Workload.StartAsync(Cluster);
        await workload.GoesOnAsync(Poll.Healing);
        foreach (var pod in LiveCluster.Pods)
        {
            await Project.DeletePodsAsync(pod);
            await Cluster.IsWholeAsync(Poll.Healing);
            await workload.GoesOnAsync(Poll.Healing);
        }

        // The deletions may have crowded the masters, and other tests expect that up has nothing to do.
        (await Project.UpAsync()).Succeeded();
        Assert.Empty(await workload.FindLostAsync());
    }

    [LabFact]
    public async Task Up_ChangedConfig_RollsWithoutLosingAnAcknowledgedKey()
    {
        await Cluster.IsWholeAsync(Poll.Healing);
        deployed.Configure("tcp-backlog", "500");
        (await Project.RunAsync("preview")).Succeeded().Says(
            "redisinfra:index:PodFiles orders-config update", "kubernetes:apps/v1:StatefulSet orders-shard-0 update",
            "kubernetes:apps/v1:StatefulSet orders-shard-1 update",
            "kubernetes:apps/v1:StatefulSet orders-shard-2 update");
        var before = await Project.ObjectsAsync();
        await using var workload = await Workload.StartAsync(Cluster);
        await workload.GoesOnAsync(Poll.Healing);

        (await Project.UpAsync()).Succeeded().Says("StatefulSet orders-shard-0 updated", "orders-topology updated");

        await Cluster.IsWholeAsync(Poll.Healing);
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
        var after = await Project.ObjectsAsync();
        foreach (var pod in LiveCluster.Pods)
        {
            Assert.NotEqual(before[$"Pod/{pod}"].Uid, after[$"Pod/{pod}"].Uid);
            Assert.Equal(before[$"PersistentVolumeClaim/data-{pod}"].Uid,
                after[$"PersistentVolumeClaim/data-{pod}"].Uid);
        }

        foreach (var address in (await Cluster.AddressesAsync()).Values)
        {
            var reply = await Cluster.ReplyAsync(address, "CONFIG", "GET", "tcp-backlog");
            Assert.Equal("500", reply.Items[1].Text);
        }

        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded().Says(Unchanged);
    }

    [LabFact]
    public async Task Up_SettingThatServersTakeUp_RestartsNothing()
    {
        await Cluster.IsWholeAsync(Poll.Healing);
        var before = await Project.ObjectsAsync();
        deployed.Configure("maxmemory-samples", "7");
        (await Project.UpAsync()).Succeeded();

        var after = await Project.ObjectsAsync();
        foreach (var (pod, address) in await Cluster.AddressesAsync())
        {
            Assert.Equal(before[$"Pod/{pod}"].Uid, after[$"Pod/{pod}"].Uid);
            Assert.Equal("7", (await Cluster.ReplyAsync(address, "CONFIG", "GET", "maxmemory-samples")).Items[1].Text);
        }
    }

    /// <summary>Objects with their versions: those whose state others note in them, or those that nobody else
    /// writes.</summary>
    private async Task<string[]> ObjectsAsync(bool haveStatus) =>
    [
        .. (await Project.ObjectsAsync()).Where(o => s_withStatus.Contains(o.Key.Split('/')[0]) == haveStatus)
            .Select(o => $"{o.Key} {o.Value.Uid} {o.Value.Version}").Order(StringComparer.Ordinal),
    ];

    /// <summary>A server that saves the keys of an earlier test by itself would reset its count of writes.</summary>
    private async Task SaveAllAsync()
    {
        foreach (var address in (await Cluster.AddressesAsync()).Values)
            await Cluster.AskAsync(address, "SAVE");
    }

    /// <summary>How far each member's data and slot map have changed: any write moves the first.</summary>
    private async Task<string[]> WritesAsync() =>
        [.. await Task.WhenAll((await Cluster.AddressesAsync()).OrderBy(a => a.Key, StringComparer.Ordinal).Select(
            async pod =>
            {
                var persistence = await Cluster.AskAsync(pod.Value, "INFO", "persistence");
                var epochs = await Cluster.AskAsync(pod.Value, "CLUSTER", "INFO");
                return string.Join(' ', [pod.Key, .. Lines(persistence, "rdb_changes_since_last_save"),
                    .. Lines(epochs, "cluster_current_epoch"), .. Lines(epochs, "cluster_my_epoch")]);
            }))];

    private static IEnumerable<string> Lines(string info, string name) =>
        info.Split('\n').Where(l => l.StartsWith(name + ":", StringComparison.Ordinal)).Select(l => l.Trim());
}

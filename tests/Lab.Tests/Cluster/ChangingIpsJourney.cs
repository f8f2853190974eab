using System.Diagnostics;
using Lab.Tests.Health;

namespace Lab.Tests.Cluster;

/// <summary>
/// The example cluster-changing-ips: pods and Services get new addresses. The first <c>up</c> and the <c>destroy</c>
/// are killed and repeated.
/// </summary>
public sealed class ChangingIpsJourney(Journey.State state) : Journey(state)
{
    private LiveCluster Cluster => field ??= new LiveCluster(Project);

    protected override async Task DeployAsync()
    {
        Project.WriteScenario("cluster-changing-ips");
        Project.Set("orders.storage.claims.retentionPolicy", "Delete");
        List<string> created = [];
        foreach (var resource in (string[])["orders-nodes", "orders-shard-0", "orders-topology"])
        {
            await KillAsync("up", $" {resource} creating");
            created.AddRange(await ListObjectsAsync());
        }

        // A kill while Pulumi saves the state leaves this file empty, but rarely hits that moment.
        await File.WriteAllTextAsync($"{Project.StateFile}.attrs", "");
        (await Project.UpAsync()).Succeeded();

        Assert.Empty(created.Except(await ListObjectsAsync()));
        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.WriteKeysAsync();
    }

    [Step]
    public async Task Preview_FirstUpWasKilledAndRepeated_FindsNoChange() =>
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

    [Step]
    public Task Master_IsDeleted_LosesNoWrite() => ReplaceMasterAsync(graceSeconds: 60);

    [Step]
    public Task Master_IsDeletedWithoutTimeForASwitchover_LosesNoWrite() => ReplaceMasterAsync(graceSeconds: 1);

    [Step]
    public async Task AllPods_AreDeleted_HealWithEveryKey()
    {
        // StackExchange.Redis 3.4 only ever uses the first IP that it has seen for a member.
        await using var applications = await Applications.InsideAsync(Project, "orders");
        var oldAddresses = (await Cluster.AddressesAsync()).Values;

        await Project.ReplacePodsAsync([.. LiveCluster.Pods]);

        var readyAt = Stopwatch.GetTimestamp();
        await WaitUntilAllAnswerAsync("INFO", info => info.Contains("cluster_state:ok"));
        var healing = Stopwatch.GetElapsedTime(readyAt);
        await Cluster.HasKeysAsync();
        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        await Cluster.IsWholeAsync(Poll.Healing);
        Assert.Empty((await Cluster.AddressesAsync()).Values.Intersect(oldAddresses));
        TimeLimitException.ThrowIfOver(TimeSpan.FromSeconds(20), healing, "healing");
    }

    [Step]
    [Trait("Category", "Soak")]
    public async Task AllPods_AreDeletedTwentyTimes_HealWithEveryKey()
    {
        for (var round = 0; round < 20; round++)
            await AllPods_AreDeleted_HealWithEveryKey();
    }

    [Step]
    public async Task Up_ServicesOfMembersWereDeleted_KeepsTheirIpsUnlessTheyAreTaken()
    {
        var free = await Project.AddressAsync("orders-0-0-ip");
        var taken = await Project.AddressAsync("orders-1-1-ip");
        await Project.KubectlAsync("delete", "service", "orders-0-0-ip", "orders-1-1-ip");
        await Project.KubectlAsync("create", "service", "clusterip", "other", "--tcp=80", $"--clusterip={taken}");

        (await Project.UpAsync()).Succeeded().Says("RI4654", "orders-1-1 gets another IP");

        Assert.Equal(free, await Project.AddressAsync("orders-0-0-ip"));
        var newIp = await Project.AddressAsync("orders-1-1-ip");
        await WaitUntilAllAnswerAsync("NODES", nodes => nodes.Contains($" {newIp}:"));
        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.HasKeysAsync();
        await Project.KubectlAsync("delete", "service", "other");
    }

    [Step]
    public async Task Up_AllPodsMovedAndNamesLeadNowhere_IntroducesThem()
    {
        var headless = await ObjectBackup.ExportAsync(Project, "Service", "orders-nodes");
        await Project.KubectlAsync("delete", "service", "orders-nodes");
        await GiveServicesNewIpsAsync();
        await Project.DeletePodsAsync("--all");
        await WaitUntilAllAnswerAsync(
            "NODES", nodes => nodes.Split('\n').Count(line => line.Contains(",fail")) == LiveCluster.Members - 1);

        // A refresh would bring the names back. Without it, the update fails at its end, because the Service is gone.
        var up = await Project.RunAsync("up", "--yes", "--refresh=false");

        up.Failed("are introduced again", "RI4912 ", "RI4901 Service orders-nodes");
        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.HasKeysAsync();
        await ObjectBackup.RestoreAsync(Project, headless);
    }

    [Step]
    public async Task Destroy_IsKilledAndRepeated_LeavesNothing()
    {
        await KillAsync("destroy", "StatefulSet orders-shard-0 deleting");

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await Project.WaitUntilOnlyAsync();
    }

    private async Task ReplaceMasterAsync(int graceSeconds)
    {
        await using var workload = await Workload.StartAsync(Cluster, keys: 100);
        await workload.HasAllKeysAsync(Poll.Healing);
        var master = (await Cluster.MastersAsync())[0];

        await Project.DeletePodsAsync(master, $"--grace-period={graceSeconds}");

        await Project.WaitUntilReadyAsync(master);
        var readyAt = Stopwatch.GetTimestamp();
        await workload.GoesOnAsync(Poll.Healing);
        var waited = Stopwatch.GetElapsedTime(readyAt);
        await Cluster.IsWholeAsync(Poll.Healing);
        await workload.HasLostNothingAsync();
        TimeLimitException.ThrowIfOver(TimeSpan.FromSeconds(2), waited, "serving again");
    }

    /// <summary>Recreates the Services of the members, as a restore of the Kubernetes objects does.</summary>
    private async Task GiveServicesNewIpsAsync()
    {
        var names = LiveCluster.Pods.Select(pod => $"{pod}-ip").ToList();
        var services = await Task.WhenAll(names.Select(name => ObjectBackup.ExportAsync(Project, "Service", name)));
        await Project.KubectlAsync(["delete", "service", .. names]);
        foreach (var service in services)
            await ObjectBackup.RestoreAsync(Project, service);
    }

    /// <summary>Waits until every member gives such an answer to a subcommand of CLUSTER.</summary>
    private Task WaitUntilAllAnswerAsync(string subcommand, Func<string, bool> isExpected)
    {
        string[] answers = [];
        return Poll.UntilAsync(
            async () =>
            {
                var members = (await Cluster.AddressesAsync()).Values;
                answers = await Task.WhenAll(members.Select(member => Cluster.AskAsync(member, "CLUSTER", subcommand)));
                return answers.Count(isExpected) == LiveCluster.Members;
            },
            Poll.Healing, () => $"other answers than\n{string.Join('\n', answers)}");
    }

    private async Task KillAsync(string verb, string whenItSays)
    {
        await using var run = Project.Start(verb, "--yes", "--skip-preview");
        await run.WaitForAsync(whenItSays, CliProject.Limit);
        Assert.False(run.HasExited, run.Text);
        await run.KillAsync();
    }

    private async Task<IEnumerable<string>> ListObjectsAsync() =>
        (await Project.ObjectsAsync()).Select(found => $"{found.Key} {found.Value.Uid}");
}

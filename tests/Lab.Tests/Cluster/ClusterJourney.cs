using System.Text.Json.Nodes;
using Lab.Tests.Storage;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace Lab.Tests.Cluster;

/// <summary>The example cluster-on-claims, from its first <c>up</c> to its <c>destroy</c>.</summary>
public sealed class ClusterJourney(Journey.State state) : Journey(state)
{
    private LiveCluster Cluster => field ??= new LiveCluster(Project);

    protected override async Task DeployAsync()
    {
        // The steps use both command lines on the same stack.
        await Project.UsePlainPulumiAsync();
        Project.IsPlain = false;
        Project.WriteScenario("cluster-on-claims");

        var up = (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            "Effects: ", $"+ {CliProject.Resources} created", "3 masters and 3 replicas",
            $"orders: \"orders.{Project.Namespace}.svc:6379\"", "connectionStrings", "[secret]");

        Assert.DoesNotContain(await Cluster.PasswordAsync(), up.Output);
        await Cluster.WriteKeysAsync();
    }

    [Step]
    public async Task Status_NewCluster_ShowsEveryMember()
    {
        (await Project.RunAsync("status")).Succeeded().Says([.. LiveCluster.Pods, "16384 of 16384 slots"]);

        var json = JsonNode.Parse((await Project.RunAsync("status", "--json")).Succeeded().Output)!;
        var members = json["deployments"]![0]!["tables"]![0]!["rows"]!.AsArray();
        Assert.True((bool)json["ok"]!);
        Assert.Equal(LiveCluster.Pods, members.Select(member => (string)member!["pod"]!).Order());
        Assert.Equal(16384, members.Sum(member => (int)member!["slots"]!));
        Assert.Equal(3, members.Count(member => (string)member!["role"]! == "master"));
        Assert.All(members, member => Assert.NotNull(member!["node"]));
    }

    [Step]
    public async Task Up_NothingHasChanged_WritesNothing()
    {
        var before = await ReadVersionsAsync();

        var up = await Project.RunAsync("up", "--yes", "--expect-no-changes", "--fail-on", "drift");

        up.Succeeded().Says($"{CliProject.Resources} unchanged");
        Assert.Equal(before, await ReadVersionsAsync());
    }

    /// <summary>A scale-in that is rolled back before a slot has moved only leaves this label behind.</summary>
    [Step]
    public async Task Up_PodIsOutOfTheService_PutsItBack()
    {
        await Project.KubectlAsync("label", "pod", "orders-2-1", "--overwrite", "redisinfra.io/seed=false");

        (await Project.UpAsync()).Succeeded();

        Assert.Equal(LiveCluster.Pods, await ListSeedsAsync());
    }

    [Step]
    public async Task Up_ChangesByHand_RevertsWhatIsSafeAndNamesTheRest()
    {
        var pods = await Project.PodStartsAsync();
        var edited = (await Cluster.ShardAsync(1)).Master;
        var (deserted, stray) = await Cluster.ShardAsync(2);
        var id = await Project.RedisAsync(edited, "CLUSTER MYID");
        var maxMemory = await ReadSettingAsync(edited, "maxmemory");
        await Project.RedisAsync(edited, "ACL SETUSER intruder on nopass +@all");
        await Project.RedisAsync(edited, "CONFIG SET timeout 77 maxmemory 100mb");
        // Only a master that has imported a slot raises its epoch, so that its claim wins.
        var owner = await Project.RedisAsync((await Cluster.ShardAsync(0)).Master, "CLUSTER MYID");
        await Project.RedisAsync(edited, $"CLUSTER SETSLOT 0 IMPORTING {owner}");
        foreach (var master in (await Cluster.MastersAsync()).Prepend(edited).Distinct())
            await Project.RedisAsync(master, $"CLUSTER SETSLOT 0 NODE {id}");
        await Project.RedisAsync(stray, $"CLUSTER REPLICATE {id}");
        await Project.KubectlAsync("delete", "service", "orders");

        (await Project.RunAsync("up", "--yes", "--expect-no-changes")).Refused(
            "RI6051 ", $"RI4644 {edited}: The user intruder", "setting timeout", "RI4645");
        (await Project.UpAsync()).Succeeded().Says("1 slot", "orders-service created");

        (await Project.RunAsync("preview", "--refresh", "--fail-on", "drift")).Refused(
            "RI6051", "drift: orders: RI4645");
        var home = await Project.RedisAsync(deserted, "CLUSTER MYID");
        Assert.Contains($"myself,slave {home}", await Project.RedisAsync(stray, "CLUSTER NODES"));
        Assert.DoesNotContain("intruder", await Project.RedisAsync(edited, "ACL USERS"));
        Assert.Equal(await ReadSettingAsync(deserted, "timeout"), await ReadSettingAsync(edited, "timeout"));
        Assert.Equal(pods, await Project.PodStartsAsync());

        await Project.RedisAsync(edited, $"CONFIG SET maxmemory {maxMemory}");
        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.HasKeysAsync();
    }

    [Step]
    public async Task Events_MasterIsKilledAndItsPodReplaced_TellWhenWhyAndWhoWasPromoted()
    {
        var (master, replica) = await Cluster.ShardAsync(0);
        await WaitUntilReplicationIdIsNotedAsync(master);
        var killedAt = Timeline.Now;

        PodFaults.KillProcess(await Project.UidAsync(master));

        await Project.WaitForLogAsync(replica, PromotionCauses.ServerEnded);
        await Cluster.IsWholeAsync(Poll.Healing);
        await Project.WaitUntilReadyAsync(master);
        (await Project.RunAsync("events", "--since", "12h")).Succeeded().Says(
            "the container redis was killed", "Found 1 failover");
        var agent = $"/api/v1/namespaces/{Project.Namespace}/pods/{replica}:{PodLayout.ProbePort}/proxy";
        var metrics = await Project.KubectlAsync("get", "--raw", $"{agent}/metrics");
        Assert.Contains($"\n{AgentMetrics.Failovers} 1\n", metrics);

        // The history is on the PVC, so it outlives the pod that has recorded the failover.
        var replacedAt = Timeline.Now;
        await Project.ReplacePodsAsync(replica);
        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.HasKeysAsync();

        var output = (await Project.RunAsync("events", "orders", "--all", "--json")).Succeeded().Output;
        var events = JsonNode.Parse(output[output.IndexOf('{')..])!["events"]!.AsArray();
        var failover = Assert.Single(events, entry => (string?)entry!["kind"] == "failover")!;
        var reasons = events.Select(entry => (string?)entry!["reason"]).ToList();
        Assert.InRange((DateTimeOffset)failover["time"]!, killedAt, replacedAt);
        Assert.Contains($"{replica} replaced {master} as the master, because {PromotionCauses.ServerEnded}", reasons);
        Assert.Contains($"{master} replaced {replica} as the master, because {PromotionCauses.PodStops}", reasons);
        Assert.DoesNotContain(await Cluster.PasswordAsync(), output);
    }

    [Step]
    public async Task Up_AMasterAndAReplicaHaveLostTheirDisks_RestoresBoth()
    {
        var replica = (await Cluster.ShardAsync(1)).Replica;
        var master = (await Cluster.ShardAsync(2)).Master;
        await Task.WhenAll(Project.LoseDiskAsync(replica), Project.LoseDiskAsync(master));

        (await Project.RunAsync("up", "--yes")).Succeeded();

        await Cluster.IsWholeAsync(Poll.Healing);
        await Cluster.HasKeysAsync();
    }

    [Step]
    public async Task Up_DirectiveLosesKeysOrKeepsServersFromStarting_RestartsNothing()
    {
        var starts = await Project.PodStartsAsync();

        Project.Set("orders.unsupportedConfig", "{ repl-diskless-load: flushdb }");
        (await Project.RunAsync("up", "--yes")).Refused("RI2003 ", "repl-diskless-load");
        Project.Set("orders.unsupportedConfig", "{ no-such-directive: 1 }");
        (await Project.UpAsync()).Failed("RI4813 ", "no-such-directive", "No pod was restarted");
        Project.Set("orders.unsupportedConfig", null);
        (await Project.UpAsync()).Succeeded();

        Assert.Equal(starts, await Project.PodStartsAsync());
        await IsAsDeclaredAsync(shards: 3);
        await Cluster.HasKeysAsync();
    }

    [Step]
    public async Task Up_SettingNeedsARestart_LocksOutOtherCommandsAndLosesNoWrite()
    {
        var pvcs = await ListPvcsAsync();
        await using var workload = await Cluster.StartWritingAsync();
        Project.Set("orders.config.tcp-backlog", "'500'");

        await using var run = Project.Start("up", "--yes");
        await LocksOutOtherCommandsAsync(run);
        (await run.EndAsync(CliProject.Limit)).Succeeded().Says("restart: orders: ", "6 pods restarted");

        await IsAsDeclaredAsync(shards: 3);
        await workload.HasLostNothingAsync();
        Assert.Equal(pvcs, await ListPvcsAsync());
        foreach (var pod in LiveCluster.Pods)
            Assert.Equal("500", await ReadSettingAsync(pod, "tcp-backlog"));
    }

    [Step]
    public async Task Up_KilledWhileAShardComesAndWhileItGoes_ContinuesAndLosesNoWrite()
    {
        await using var workload = await Cluster.StartWritingAsync();

        await AddShardWithASavedPlanAsync();
        await IsAsDeclaredAsync(shards: 4);
        var pvcs = await ListPvcsAsync();
        await RemoveShardWithPlainPulumiAsync();
        await IsAsDeclaredAsync(shards: 3);

        await workload.HasLostNothingAsync();
        Assert.Equal(pvcs, await ListPvcsAsync());
    }

    /// <summary>After the previous step, the fourth shard returns to the PVCs that were kept.</summary>
    [Step]
    public async Task Up_LoadBalancersTlsAndAShardAreAdded_RestartsNothingAndServesClientsOutside()
    {
        var pods = (await Project.PodStartsAsync()).Split(';').ToHashSet();
        await using var workload = await Cluster.StartWritingAsync();
        Project.Set("orders.external.type", "LoadBalancer");
        Project.Set("orders.tls.plainText", "true");
        Project.Set("orders.config.maxmemory-samples", "'7'");
        Project.Set("orders.shards", "4");

        (await Project.UpAsync()).Succeeded().Says("4,096 slots");

        Assert.Superset(pods, (await Project.PodStartsAsync()).Split(';').ToHashSet());
        foreach (var pod in LiveCluster.Pods)
            Assert.Equal("7", await ReadSettingAsync(pod, "maxmemory-samples"));
        await using var outside = await Applications.OutsideAsync(Project, "orders/external");
        await Project.ReplacePodsAsync((await Cluster.ShardAsync(3)).Master);
        await outside.GoOnAsync();

        Project.Set("orders.shards", "3");
        (await Project.UpAsync()).Succeeded();

        await IsAsDeclaredAsync(shards: 3);
        await outside.GoOnAsync();
        await outside.HaveLostNothingAsync();
        await workload.HasLostNothingAsync();
        await Project.RedirectsClientsOutsideAsync();
        (await Project.RunAsync("refresh", "--yes", "--skip-preview")).Succeeded();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task Destroy_DefaultRetention_KeepsThePvcsAndNamesThem()
    {
        var pvcs = (await ListPvcsAsync()).Keys;

        var destroy = await Project.RunAsync("destroy", "--yes", "--skip-preview");

        destroy.Succeeded().Says(["the retention policy is Retain", "kubectl get pvc", .. pvcs]);
        await Project.WaitUntilOnlyAsync([.. pvcs.Select(pvc => $"PersistentVolumeClaim/{pvc}")]);
    }

    private async Task AddShardWithASavedPlanAsync()
    {
        var plan = Path.Combine(Project.Folder, "plan.json");
        Project.Set("orders.shards", "4");
        (await Project.RunAsync("preview", "--save-plan", plan)).Succeeded().Says("4,096 slots");
        Project.Set("orders.shards", "5");
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Refused("RI3312", "configuration");
        Project.Set("orders.shards", "4");

        await Project.KillUpWhileSlotsMoveAsync("orders-topology", "--plan", plan);

        var status = (await Project.RunAsync("status")).Says("RI4909");
        Assert.DoesNotMatch("isn't declared|no member owns", status.Output);
        (await Project.RunAsync("up", "--yes", "--plan", plan)).Succeeded();
    }

    private async Task RemoveShardWithPlainPulumiAsync()
    {
        Project.IsPlain = true;
        Project.Set("orders.shards", "3");
        await Project.KillUpWhileSlotsMoveAsync("orders-drain", "--skip-preview");
        (await Project.RunAsync("cancel", "--yes")).Succeeded();
        Assert.Equal(LiveCluster.Pods, await ListSeedsAsync());

        await using var run = Project.Start("up", "--yes");
        (await run.EndAsync(CliProject.Limit)).Succeeded();
        Project.IsPlain = false;

        // The providers of the preview and of the update find this file by the id of their common parent.
        var plan = Path.Combine(
            Path.GetTempPath(), $"redisinfra-plans-{Environment.UserName}", $"{Environment.MachineName}-{run.Id}.json");
        Assert.Contains("drain, 3 shards", await File.ReadAllTextAsync(plan));
    }

    private async Task<IEnumerable<string>> ListSeedsAsync()
    {
        var seeds = await Project.KubectlAsync(
            "get", "endpointslices", "-l", "kubernetes.io/service-name=orders", "-o",
            "jsonpath={..targetRef.name}");
        return seeds.Split(' ', StringSplitOptions.TrimEntries).Order();
    }

    private async Task LocksOutOtherCommandsAsync(CliRun run)
    {
        await run.WaitForAsync(" updating", CliProject.Limit);

        // However slow the other commands are, the update doesn't end before them.
        var resume = await run.SuspendAsync("--config-file");
        var up = await Project.UpAsync();
        var destroy = await Project.RunAsync("destroy", "--yes", "--skip-preview");
        await resume();

        string[] holder = ["RI5002", $" of {Environment.UserName} on {Environment.MachineName} since "];
        up.Failed(holder);
        destroy.Failed(holder);
    }

    private async Task IsAsDeclaredAsync(int shards)
    {
        (await Project.RunAsync("status")).Succeeded();
        await Cluster.IsEvenAsync(shards, members: 2 * shards);
        await Cluster.HasKeysAsync();
    }

    /// <summary>Without that note, the agent can't tell that the replica has all writes of a killed master.</summary>
    private async Task WaitUntilReplicationIdIsNotedAsync(string master)
    {
        var id = InfoText.Parse(await Project.RedisAsync(master, "INFO replication")).Text("master_replid");
        var file = Path.Combine(await Project.VolumeAsync(master), "redisinfra-replication-id");
        await Poll.UntilAsync(
            async () => File.Exists(file) && await File.ReadAllTextAsync(file) == id, Poll.Healing,
            () => $"{id} in {file}");
    }

    private async Task<string> ReadSettingAsync(string pod, string name) =>
        (await Cluster.ReplyAsync((await Cluster.AddressesAsync())[pod], "CONFIG", "GET", name)).Items[1].Text;

    private async Task<Dictionary<string, string>> ListPvcsAsync() => (await Project.ListAsync("PersistentVolumeClaim"))
        .ToDictionary(pvc => (string)pvc["metadata"]!["name"]!, pvc => (string)pvc["metadata"]!["uid"]!);

    /// <summary>Values that change with any write to an object, to a member's keys, or to the slot map.</summary>
    private async Task<List<string>> ReadVersionsAsync()
    {
        // Kubernetes itself writes the status of pods, StatefulSets and budgets, which changes their resourceVersion.
        List<string> versions =
        [
            await Project.PodStartsAsync(),
            await Project.KubectlAsync("get", "statefulset,pdb", "-o", "jsonpath={.items[*].metadata.generation}"),
            await Project.KubectlAsync(
                "get", "service,configmap,secret,serviceaccount,pvc,networkpolicy", "-o",
                "jsonpath={.items[*].metadata.resourceVersion}"),
        ];
        foreach (var (pod, address) in await Cluster.AddressesAsync())
        {
            var server = InfoText.Parse(await Cluster.AskAsync(address, "INFO", "persistence"));
            var cluster = InfoText.Parse(await Cluster.AskAsync(address, "CLUSTER", "INFO"));
            versions.Add($"{pod} {server.Text("rdb_changes_since_last_save")} {cluster.Text("cluster_current_epoch")}");
        }

        return versions;
    }
}

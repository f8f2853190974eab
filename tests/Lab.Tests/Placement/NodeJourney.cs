using System.Text.Json.Nodes;
using Lab.Tests.Clients;
using RedisInfra.Runner.Lab;

namespace Lab.Tests.Placement;

/// <summary>
/// A Redis Cluster, a Sentinel set and a standalone server with the default placement go through node faults and their
/// runbooks, while clients on every node write. Kubernetes needs 40 s to notice a lost node, so checks share outages.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed partial class NodeJourney(Journey.State state) : Journey(state)
{
    private const string Status = "redisinfra status";
    private const string Taint = "kubectl taint";

    [Step]
    public Task Up_DefaultPlacement_HasNoSinglePointOfFailure() => AssertAllAreSpreadAsync();

    [Step]
    public async Task KubeletsAndStorage_StallForAWhile_NothingIsLostOrFailedOver()
    {
        var masters = await ListMastersAsync();
        var volume = await Project.VolumeAsync(masters[0]);

        await using (await PodFaults.StopKubeletsAsync())
        {
            await using (await PodFaults.FreezeDiskAsync(volume))
            await using (await PodFaults.StopNfsAsync())
                await Task.Delay(TimeSpan.FromSeconds(3));
            await WritersGoOnAsync();
        }

        await Project.WaitUntilWholeAsync();
        await AssertNothingIsLostAsync();
        Assert.Equal(masters, await ListMastersAsync());
    }

    /// <summary>The restart also resets the timers that the server has set while its clock was wrong.</summary>
    [Step]
    public async Task Nodes_AClockJumpsAndAllRestart_NothingIsLost()
    {
        var clusterMasters = await Cluster.MastersAsync();
        var master = Assert.Single(await Set.MastersAsync()).Name;
        await Project.ShellAsync(master, "touch /tmp/clock-ahead");
        await EachSecondAsync(2, () => WritersGoOnAsync());
        var seconds = long.Parse((await Project.RedisAsync(master, "TIME")).Split('\n')[0]);
        Assert.InRange(seconds - Timeline.Now.ToUnixTimeSeconds(), 3000, 4000);
        await Project.ShellAsync(master, "rm /tmp/clock-ahead");
        await EachSecondAsync(2, () => WritersGoOnAsync());

        await LabChecks.RestartAsync();

        await WritersGoOnAsync();
        await Project.WaitUntilWholeAsync();
        await AssertNothingIsLostAsync();
        await PromoteAsync("orders", clusterMasters);
    }

    [Step]
    public async Task Node_DiesWithMastersAndAProxy_EveryDocumentedClientGoesOn()
    {
        var clusterMasters = await Cluster.MastersAsync();
        var node = NodeOf((await Project.NodePodsAsync()).First(pod => pod.Name.StartsWith("sessions-proxy")));
        await PromoteAsync("sessions", (await Set.PodsAsync()).Where(pod => pod.Node == node.Name));
        await using var examples = new ExampleApplications(Project);
        await examples.StartAsync("orders", "Cluster");
        await examples.StartAsync("sessions", "One address");
        await examples.StartAsync("sessions", "Sentinels");
        await examples.GoOnAsync(Poll.Healing);
        var fault = await PrepareAsync(NodeFaultKind.Off, node);

        await fault.CauseAsync(node.PowerOffAsync);

        await examples.GoOnAsync(TimeSpan.FromMinutes(1));
        await node.PowerOnAsync();
        await Project.WaitUntilWholeAsync();
        await fault.AssertPromisesKeptAsync();
        await PromoteAsync("orders", clusterMasters);
    }

    [Step]
    public async Task Drains_WithoutAPause_LoseNothing_AndThePodsAreSpreadAgain()
    {
        var clusterMasters = await Cluster.MastersAsync();
        await UpgradeAsync(NodeOf(Assert.Single(await Set.MastersAsync())));
        var startedAt = Timeline.Now;

        foreach (var node in Nodes)
        {
            await node.DrainAsync();
            await node.UncordonAsync();
        }

        await Project.WaitUntilWholeAsync();
        await AssertNothingIsLostAsync();
        Assert.DoesNotContain(WritersOf("orders").WritesSince(startedAt), write => write.Wait > s_nodeTimeout);
        await PromoteAsync("orders", clusterMasters);
        await AssertAllAreSpreadAsync();
    }

    [Step]
    public async Task Link_FlapsAndFails_MastersAreFenced_AlsoAfterARestart_AndReportTheirLoss()
    {
        var clusterMasters = await Cluster.MastersAsync();

        await PartitionAsync(Assert.Single(await Set.MastersAsync()));

        await PromoteAsync("orders", clusterMasters);
        await AssertAllAreSpreadAsync();
        (await Project.RunAsync("status")).Says("RI4955");
    }

    [Step]
    public async Task Zone_SeemsDeadAndThenDiesWithMostMasters_HasOneWriterPerVolume_AndItsRunbookRecovers()
    {
        var server = Assert.Single(await Standalone.PodsAsync());
        var node = NodeOf(server);
        var setMaster = (await Set.PodsAsync()).Single(pod => pod.Node == node.Name);
        var clusterMasters = (await Cluster.PodsAsync()).Where(pod => pod.Node == node.Name).ToList();
        await PromoteAsync("sessions", [setMaster]);
        await PromoteAsync("orders", clusterMasters);
        var pvcs = await ListPvcsAsync();
        var fault = await PrepareAsync(NodeFaultKind.Off, node);
        await LabChecks.CutDnsAsync(Nodes, Project, clusterMasters[0].Name);
        await SeemDeadAsync(node, server);

        await LabChecks.SilencesAsync(server, () => fault.CauseAsync(node.PowerOffAsync));

        // Sentinels that wait for DNS need 90 s, or never elect.
        await Set.WaitForSuccessorAsync(setMaster, TimeSpan.FromSeconds(30));
        await WritersOf("sessions").GoOnAsync(TimeSpan.FromMinutes(1), node.Name);
        await Task.WhenAll(Nodes.Select(other => other.HealAsync()));
        var page = new Runbook(Project, "docs/runbooks/dead-node.md", "The majority is lost")
        {
            Variables = { ["ZONE"] = node.Zone, ["NAME"] = "orders" },
        };
        await ReplaceLostMastersAsync(page, node);

        await node.PowerOnAsync();
        (await page.RunAsync(Taint)).Succeeded();
        await Task.WhenAll(clusterMasters.Select(master => Cluster.WaitUntilReplicaAsync(master.Name)));
        await Project.WaitUntilWholeAsync();
        await fault.AssertPromisesKeptAsync();
        Assert.Equal(pvcs, await ListPvcsAsync());
        (await Project.UpAsync()).Succeeded();
        (await page.RunAsync(Status)).Succeeded();
        page.AssertAllCommandsRan();
    }

    [Step]
    public async Task Node_DiesWhileSlotsMove_IsSurvivedAndDeployedAround_AndItsRunbookReplacesIt()
    {
        var server = Assert.Single(await Standalone.PodsAsync());
        var source = (await Cluster.MastersAsync()).First(master => master.Node != server.Node);
        var node = NodeOf(source);
        var page = new Runbook(Project, "docs/runbooks/dead-node.md", "A node is down")
        {
            Variables = { ["NODE"] = node.Name },
        };
        var fault = await PrepareAsync(NodeFaultKind.Off, node);
        await BulkKeys.WriteAsync(Cluster);

        await DieDuringScaleOutAsync(fault, source);

        await BulkKeys.AssertAllAsync(Project, "orders");
        await fault.CheckWritersAsync();
        await node.WaitUntilNotReadyAsync();
        (await page.RunAsync(Status)).ExitedWith(3, "RI4930").BlamesOnly(node.Name);
        await DeployAroundAsync(node);
        await ReplaceAsync(page, node);

        var shares = await BulkKeys.AssertAllAsync(Project, "orders");
        Assert.All(shares, keys => Assert.InRange(keys, 0.24 * BulkKeys.Count, 0.26 * BulkKeys.Count));
        await node.PowerOnAsync();
        await fault.AssertPromisesKeptAsync();
    }

    private async Task UpgradeAsync(LabNodeFaults node)
    {
        var page = new Runbook(Project, "docs/how-to/nodes.md") { Variables = { ["NODE"] = node.Name } };
        (await page.RunAsync(Status)).Succeeded();
        (await page.RunAsync("kubectl drain")).Succeeded();
        await WritersGoOnAsync();
        await node.PowerOffAsync();
        await node.PowerOnAsync();
        (await page.RunAsync("kubectl uncordon")).Succeeded();

        await Project.WaitUntilWholeAsync();
        await AssertNothingIsLostAsync();
        var sentinels = await Project.NodePodsAsync("app.kubernetes.io/component=sentinel");
        Assert.Equal<string>(Lab.Nodes, sentinels.Nodes());
        Assert.Equal<string>(Lab.Nodes, (await Set.PodsAsync()).Nodes());
        (await page.RunAsync(Status)).ExitedWith(3, "RI4985");
        page.AssertAllCommandsRan();
    }

    private async Task PartitionAsync(NodePod setMaster)
    {
        var node = NodeOf(setMaster);
        var masters = await Cluster.MastersAsync();
        var replica = (await Cluster.PodsAsync()).Except(masters).Single(pod => pod.Node == node.Name);
        var onlyCopy = await FindAsync(masters.Single(master => master.Shard == replica.Shard));
        var fault = await PrepareAsync(NodeFaultKind.Cut, node);

        await fault.CauseAsync(() => FlapAndCutAsync(node));

        await fault.MeasureElectionsAsync();
        await fault.CheckWritersAsync();
        await Poll.UntilAsync(
            async () => !(await FindAsync(replica)).Ready, TimeSpan.FromSeconds(15), () => $"unready {replica.Name}");

        // This lasts longer than the kubelet needs to make a pod ready again.
        await EachSecondAsync(10, async () =>
            Assert.False(await Project.TryEvictAsync(onlyCopy), $"{onlyCopy.Name} was evicted without a replica"));
        Assert.Contains("cluster_state:fail", await Cluster.AskAsync(replica, "CLUSTER", "INFO"));
        Assert.Contains("NOREPLICAS", await Set.AskAsync(setMaster, "SET", "probe", "1"));

        // Its files still say that it is a master.
        var replaced = masters.Single(master => master.Node == node.Name);
        PodFaults.KillProcess((await FindAsync(replaced)).Uid);
        await Poll.UntilAsync(
            async () => (await Cluster.AskAsync(replaced, "FUNCTION", "DELETE", "none")).Contains("NOREPLICAS"),
            TimeSpan.FromMinutes(1), () => $"{replaced.Name} starts, and refuses writes");

        await node.HealAsync();
        await Set.WaitUntilReplicaAsync(setMaster.Name);
        await Project.WaitUntilWholeAsync();
        await fault.AssertPromisesKeptAsync();

        // Only the fence of a set counts from the first cut.
        var ofSet = fault.Outcomes.Where(outcome => outcome.Label.StartsWith("sessions"));
        Assert.All(ofSet, outcome => Assert.InRange(outcome.LostSpan, TimeSpan.Zero, s_setFence));

        // For ten minutes after a crash, an update counts as a repair, and the next steps expect refusals.
        await Project.ReplacePodsAsync(replaced.Name);
        await Project.WaitUntilWholeAsync();

        async Task<LivePod> FindAsync(NodePod pod) => (await Project.PodsAsync()).Single(live => live.Name == pod.Name);
    }

    /// <summary>In the gaps, new connections work, while TCP still holds the servers' old connections back.</summary>
    private static async Task FlapAndCutAsync(LabNodeFaults node)
    {
        for (var gaps = 0; gaps < 2; gaps++)
        {
            await node.CutAsync(NodeLink.Peers);
            await Task.Delay(TimeSpan.FromSeconds(4));
            await node.HealAsync();
            await Task.Delay(TimeSpan.FromSeconds(1.5));
        }

        await node.CutAsync(NodeLink.Peers);
    }

    /// <summary>Only the API server misses the node, and somebody starts its server's pod a second time.</summary>
    private async Task SeemDeadAsync(LabNodeFaults node, NodePod server)
    {
        var masters = await ListMastersAsync();
        await node.CordonAsync();
        await node.CutAsync(NodeLink.Api);
        await Project.DeletePodsAsync(server.Name, "--force");
        await Project.WaitForLogAsync(server.Name, "another pod holds the lease");
        await node.UncordonAsync();

        // Within this time, a lease expires unless it is renewed, and Sentinels that wait for DNS fail their probes.
        var watching = EachSecondAsync(35, async () =>
        {
            Assert.Empty(await Standalone.MastersAsync());
            var others = (await Project.NodePodsAsync()).Where(pod => pod.Node != node.Name && pod.Name != server.Name);
            Assert.DoesNotContain(others, pod => !pod.IsReady);
        });
        await AssertClusterIsNotCalledFailingAsync(node);
        (await Project.RunAsync("preview")).BlamesOnly(node.Name);
        await watching;
        await node.WaitUntilNotReadyAsync();
        await AssertClusterIsNotCalledFailingAsync(node);

        // On the node itself, the Service still leads to the first server. The second server must get these writes.
        await WritersOf("cache").GoOnAsync(TimeSpan.FromSeconds(10), [.. Lab.Nodes.Except([node.Name])]);
        await WritersOf("orders").GoOnAsync(TimeSpan.FromSeconds(10));
        Assert.Equal(masters, await ListMastersAsync());
    }

    private async Task AssertClusterIsNotCalledFailingAsync(LabNodeFaults node)
    {
        var status = (await Project.RunAsync("status", "--json")).BlamesOnly(node.Name).Output;
        var deployments = JsonNode.Parse(status[status.IndexOf('{')..])!["deployments"]!.AsArray();
        var level = (string?)deployments.Single(deployment => (string?)deployment!["name"] == "orders")!["level"];
        Assert.True(level is "at risk" or "unknown", status);
    }

    private async Task ReplaceLostMastersAsync(Runbook page, LabNodeFaults node)
    {
        var survivor = Assert.Single(await Cluster.MastersAsync());
        await Poll.UntilAsync(
            async () => (await Cluster.AskAsync(survivor, "CLUSTER", "INFO")).Contains("cluster_state:fail"),
            Poll.Healing, () => $"{survivor.Name} notices that it has no majority");
        (await page.RunAsync("kubectl get nodes")).Succeeded().Says(node.Name, "NotReady");
        (await page.RunAsync(Status)).ExitedWith(1, "--lost").BlamesOnly(node.Name);
        (await Project.RunAsync("preview")).BlamesOnly(node.Name);

        // NotReady is no proof that the machine is off.
        (await Project.RunAsync("failover", "orders", "--lost", "--yes")).Refused("RI5151", node.Name);
        Assert.Single(await Cluster.MastersAsync());

        (await page.RunAsync(Taint)).Succeeded();
        await WaitUntilEmptyAsync(node, clusterMembers: 6);
        (await page.RunAsync("redisinfra failover")).Succeeded();
        await WritersGoOnAsync(node.Name);
    }

    private async Task DieDuringScaleOutAsync(MeasuredFault fault, NodePod source)
    {
        // Four masters can't be safe on three nodes. With the new one on the dying node, nobody would be elected.
        Project.Set("orders.shards", "4");
        Project.Set("orders.placement.faultTolerance", "none");
        var node = NodeOf(source);
        await node.CordonAsync();
        await using var run = Project.Start("up", "--yes", "--skip-preview");
        await run.WaitForAsync("orders-topology updating", CliProject.Limit);

        await run.CauseAtMomentAsync(
            async () => (await Cluster.AskAsync(source, "CLUSTER", "NODES")).Contains("->-"),
            () => fault.CauseAsync(node.PowerOffAsync));

        await node.UncordonAsync();
        await fault.MeasureElectionsAsync();

        // The update may either get over the fault, or stop.
        await run.EndAsync(Poll.Healing);
    }

    private async Task DeployAroundAsync(LabNodeFaults node)
    {
        Project.Set("sessions.minReplicasToWrite", "1");
        (await Project.UpAsync()).Succeeded().Says("RI5140").BlamesOnly(node.Name);
        var master = Assert.Single(await Set.MastersAsync());
        Assert.EndsWith("\n1", await Project.RedisAsync(master.Name, "CONFIG GET min-replicas-to-write"));

        Project.Set("orders.resources.memory", "160Mi");
        await using var preview = Project.Start("preview");

        // A command that waits for the pods of the dead node needs two minutes or more.
        (await preview.EndAsync(TimeSpan.FromSeconds(90))).Refused("RI5141").BlamesOnly(node.Name);
    }

    private async Task ReplaceAsync(Runbook page, LabNodeFaults node)
    {
        await Project.Own(new LabNodeFaults("node-d")).AddAsync(node.Zone);
        (await page.RunAsync(Taint)).Succeeded();
        await WaitUntilEmptyAsync(node, clusterMembers: 8);

        // These two commands are for a node that is back. The step with the lost zone shows such a return.
        (await page.RunAsync(Taint)).Succeeded();
        (await page.RunAsync(Status)).Failed("RI4930").BlamesOnly(node.Name);

        (await page.RunAsync("kubectl wait")).Succeeded();
        (await page.RunAsync(Taint)).Succeeded();
        (await page.RunAsync("redisinfra replace-node")).Succeeded();
        (await page.RunAsync("kubectl delete node")).Succeeded();
        await Project.WaitUntilWholeAsync();
        var status = await page.RunAsync(Status);
        Assert.True(status.HasNoProblemExcept("RI4985"), status.Output);
        page.AssertAllCommandsRan();
    }
}

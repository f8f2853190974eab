namespace Kubernetes.Tests.Placement;

/// <summary>Follows the runbooks for a node upgrade, a lost zone and a dead node, while applications write.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class RunbookTests : ProjectFixture
{
    private const string Cluster = "orders";
    private const string Set = "sessions";
    private const string Standalone = "cache";
    private const string Status = "redisinfra status";
    private static readonly TimeSpan s_clientLimit = TimeSpan.FromMinutes(3);

    /// <summary>Redis replicates after it has answered, so a replica may lack the writes of the last moment.</summary>
    private static readonly TimeSpan s_replicationLag = TimeSpan.FromSeconds(1);

    private readonly List<NodeWriters> _writers = [];
    private readonly List<(DateTimeOffset From, DateTimeOffset To)> _powerFailures = [];

    [LabFact(Timeout = 40 * 60 * 1000)]
    public async Task Runbooks_FollowedAsWritten_RestoreTheServiceAndKeepTheData()
    {
        try
        {
            await Project.ReportOnFailureAsync(DeployAsync);
            await FollowAsync(Lab.Nodes[0], UpgradeAsync);
            await FollowAsync(await CrowdMastersAsync(), LoseZoneAsync);

            var deadNode = new Runbook(Project, "docs/how-to/dead-node.md");
            var standalone = (await new LiveServers(Project, Standalone).PodsAsync()).Single();
            await FollowAsync(standalone.Node, node => DieAndReturnAsync(deadNode, node));

            await using var successor = new LabNodeFaults("node-d");
            await successor.AddAsync(ZoneOf(Lab.Nodes[1]));
            await FollowAsync(Lab.Nodes[1], node => DieForGoodAsync(deadNode, node));
            deadNode.AssertAllCommandsRan();
        }
        finally
        {
            foreach (var writers in _writers)
                await writers.DisposeAsync();
        }
    }

    private static string ZoneOf(string node) => node.Replace("node", "zone", StringComparison.Ordinal);

    private static void AssertOk(CliResult status) => status.Succeeded();

    private async Task DeployAsync()
    {
        Project.FaultTolerance = null;
        Project.SpreadsMasters = true;
        Project.WriteDeployments(
            (Cluster, $"{SmallDeployment.LinesOf("cluster")}\nnodeTimeout: 8s"),
            (Set, $"{SmallDeployment.LinesOf("sentinel")}\nproxy: {{ resources: {{ cpu: 20m, memory: 64Mi }} }}"),
            (Standalone, $$"""
                topology: standalone
                {{SmallDeployment.Small}}
                storage: { claims: { size: 100Mi, storageClass: lab-movable } }
                """));
        (await Project.UpAsync()).Succeeded();
        _writers.Add(new NodeWriters(await WriteTarget.ClusterAsync(Project, Cluster)));
        _writers.Add(new NodeWriters(await WriteTarget.ServiceAsync(Project, Set)));
        _writers.Add(new NodeWriters(await WriteTarget.ServiceAsync(Project, Standalone)));
        await WritersGoOnAsync();
        await Project.WaitUntilOkAsync();
    }

    /// <summary>The report of a failure shows the node while it is still off.</summary>
    private async Task FollowAsync(string name, Func<LabNodeFaults, Task> steps)
    {
        await using var node = new LabNodeFaults(name);
        await Project.ReportOnFailureAsync(() => steps(node));
    }

    private async Task UpgradeAsync(LabNodeFaults node)
    {
        var page = new Runbook(Project, "docs/how-to/upgrade-nodes.md") { Variables = { ["NODE"] = node.Name } };
        AssertOk(await page.RunAsync(Status));
        (await page.RunAsync("kubectl drain")).Succeeded();

        // The reboot of a drained node must lose nothing, so it doesn't count as a power failure.
        await node.PowerOffAsync();
        await node.PowerOnAsync();
        (await page.RunAsync("kubectl uncordon")).Succeeded();

        await RecoverAsync(page);
        page.AssertAllCommandsRan();
    }

    /// <summary>Gives one zone two of the three masters, as a failover does, and returns its node.</summary>
    private async Task<string> CrowdMastersAsync()
    {
        var servers = new LiveServers(Project, Cluster);
        var masters = await servers.MastersAsync();
        var replica = (await servers.PodsAsync()).ExceptBy(masters.Select(pod => pod.Name), pod => pod.Name).First();
        Assert.Equal("OK", await servers.AskAsync(replica, "CLUSTER", "FAILOVER"));
        await Poll.UntilAsync(
            () => servers.IsMasterAsync(replica), TimeSpan.FromSeconds(30), () => $"a switchover to {replica.Name}");
        await Project.WaitUntilWholeAsync();
        return replica.Node;
    }

    private async Task LoseZoneAsync(LabNodeFaults node)
    {
        var page = new Runbook(Project, "docs/how-to/lost-zone.md")
        {
            Variables = { ["ZONE"] = ZoneOf(node.Name), ["NAME"] = Cluster },
        };
        await PowerOffAsync(node);
        (await page.RunAsync("kubectl get nodes")).Succeeded().Says(node.Name, "NotReady");
        (await page.RunAsync(Status)).ExitedWith(1, node.Name);
        Assert.Single(await new LiveServers(Project, Cluster).MastersAsync());

        (await page.RunAsync("kubectl taint")).Succeeded();
        (await page.RepeatAsync("redisinfra failover")).Succeeded();
        await WritersGoOnAsync(node.Name);

        await node.PowerOnAsync();
        (await page.RunAsync("kubectl taint")).Succeeded();
        await RecoverAsync(page);
        page.AssertAllCommandsRan();
    }

    private async Task DieAndReturnAsync(Runbook page, LabNodeFaults node)
    {
        page.Variables["NODE"] = node.Name;
        var standalone = _writers.Single(writers => writers.Name == Standalone);
        await PowerOffAsync(node);
        (await page.RunAsync(Status)).ExitedWith(1, node.Name);

        // Only the server without a replica needs a person.
        foreach (var writers in _writers.Except([standalone]))
            await writers.GoOnAsync(s_clientLimit, node.Name);
        Assert.Empty(standalone.WritesSince(_powerFailures[^1].To + s_replicationLag));

        var taintedAt = Timeline.Now;
        (await page.RunAsync("kubectl taint")).Succeeded();
        await standalone.GoOnAsync(s_clientLimit, node.Name);
        Timeline.Print($"{Standalone} serves {(Timeline.Now - taintedAt).TotalSeconds:0} s after the taint");

        await node.PowerOnAsync();
        (await page.RunAsync("kubectl taint")).Succeeded();
        await RecoverAsync(page);
    }

    private async Task DieForGoodAsync(Runbook page, LabNodeFaults node)
    {
        page.Variables["NODE"] = node.Name;
        await PowerOffAsync(node);
        (await page.RunAsync("kubectl taint")).Succeeded();
        await WritersGoOnAsync(node.Name);
        (await page.RunAsync("redisinfra replace-node")).Succeeded();
        (await page.RunAsync("kubectl delete node")).Succeeded();

        await Project.WaitUntilWholeAsync();
        var status = await page.RunAsync(Status);
        Assert.True(status.HasNoProblemExcept("RI4985"), status.Output);
        Assert.DoesNotContain(await Project.NodePodsAsync(), pod => pod.Node == node.Name);
        await WritersGoOnAsync(node.Name);
        await AssertDataIsKeptAsync();
    }

    private async Task PowerOffAsync(LabNodeFaults node)
    {
        Timeline.Print($"{node.Name} is powered off");
        var startedAt = Timeline.Now;
        await node.PowerOffAsync();
        _powerFailures.Add((startedAt - s_replicationLag, Timeline.Now));
        await node.WaitUntilNotReadyAsync();
    }

    /// <summary>
    /// Ends a page with an ok status. <see cref="NodeFaultSoakTests"/> shows that the agents spread the masters, so
    /// this test saves these minutes with an up.
    /// </summary>
    private async Task RecoverAsync(Runbook page)
    {
        await Project.WaitUntilWholeAsync();
        if ((await Project.RunAsync("status")).Exit != 0)
        {
            (await Project.UpAsync()).Succeeded();
            await Project.WaitUntilOkAsync();
        }

        AssertOk(await page.RunAsync(Status));
        await WritersGoOnAsync();
        await AssertDataIsKeptAsync();
    }

    private Task WritersGoOnAsync(params string[] exceptNodes) =>
        Task.WhenAll(_writers.Select(writers => writers.GoOnAsync(s_clientLimit, exceptNodes)));

    private async Task AssertDataIsKeptAsync()
    {
        foreach (var writers in _writers)
        {
            var lost = await writers.FindLostAsync();
            Timeline.Print($"{writers.Name} has lost {lost.Count} writes");
            var hasReplicas = writers.Name != Standalone;
            Assert.DoesNotContain(lost, write => !hasReplicas || !WasInAPowerFailure(write));
        }
    }

    private bool WasInAPowerFailure(AcknowledgedWrite write) =>
        _powerFailures.Any(failure => write.AcknowledgedAt >= failure.From && write.AcknowledgedAt <= failure.To);
}

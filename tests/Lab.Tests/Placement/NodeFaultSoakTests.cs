namespace Lab.Tests.Placement;

/// <summary>
/// Drains, powers off and cuts off each node in turn, under all topologies with their default placement and timeouts.
/// Nobody runs <c>up</c> in between. To run only some faults, set a variable such as NODE_FAULTS=drain,cut:node-b.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class NodeFaultSoakTests : ProjectFixture
{
    private const string Resources = "resources: { cpu: 20m, memory: 128Mi }";
    private const string Proxies = "proxy: { resources: { cpu: 20m, memory: 64Mi } }";
    private static readonly TimeSpan s_nodeTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_downAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_syncLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_setFence = s_downAfter + TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_clusterFence = WrittenDeployment.ClusterFence(s_nodeTimeout);

    /// <summary>A fault can lose writes that were found just before it, so each reading begins a bit earlier.</summary>
    private static readonly TimeSpan s_overlap = TimeSpan.FromSeconds(10);

    private readonly List<WrittenDeployment> _deployments = [];
    private readonly List<string> _failures = [];
    private readonly NodeFaultTable _table = new();
    private DateTimeOffset _readSince;

    [LabFact(Timeout = 85 * 60 * 1000)]
    public async Task EachNode_DrainedPoweredOffAndCutOff_AllTopologiesKeepTheirPromises()
    {
        var faults = NodeFault.Choose();
        Timeline.Print($"{faults.Count} faults; the rows also go to {NodeFaultTable.ProgressFile}");
        await Project.ReportOnFailureAsync(async () =>
        {
            await DeployAsync();
            await StartWritersAsync();
            await RunAsync(faults);
        });

        Assert.True(_failures.Count == 0, string.Join('\n', _failures));
    }

    private async Task DeployAsync()
    {
        const string Claims = SmallDeployment.Claims;
        Project.FaultTolerance = null;
        Project.WriteDeployments(
            ("shards", $"topology: cluster\nshards: 3\nreplicasPerShard: 1\n{Resources}\n{Claims}"),
            ("set", $"topology: sentinel\n{Proxies}\n{Resources}\n{Claims}"),
            ("alone", $"topology: standalone\n{Resources}\n{Claims}"),
            ("pool", $$"""
                topology: twemproxy
                {{Proxies}}
                pools: { main: { shards: 2, replicasPerShard: 1, {{Resources}}, {{Claims}} } }
                """),
            ("zk", $"topology: zookeeper\nservers: 3\nresources: {{ cpu: 20m, memory: 384Mi }}\n{Claims}"));
        (await Project.UpAsync()).Succeeded();
        Timeline.Print("deployed");
    }

    private async Task StartWritersAsync()
    {
        Start("cluster", "shards", await WriteTarget.ClusterAsync(Project, "shards"), s_nodeTimeout, s_clusterFence);
        Start("sentinel, proxies", "set", await WriteTarget.ServiceAsync(Project, "set"), s_downAfter, s_setFence);
        Start("sentinel, Sentinels", "set", await WriteTarget.SentinelsAsync(Project, "set"), s_downAfter, s_setFence);
        Start("standalone", "alone", await WriteTarget.ServiceAsync(Project, "alone"), null, null);
        Start("twemproxy, replicas", "pool", await WriteTarget.PoolAsync(Project, "pool"), s_downAfter, s_setFence);
        Start("zookeeper", "zk", await WriteTarget.ZookeeperAsync(Project, "zk"), s_syncLimit, null);
        await Task.WhenAll(_deployments.Select(deployment => deployment.Writers.GoOnAsync(TimeSpan.FromMinutes(1))));

        // A shard without writers would lose nothing, whatever happens to it.
        var pool = new LiveServers(Project, "pool");
        foreach (var master in await pool.MastersAsync())
        {
            if (await pool.AskAsync(master, "DBSIZE") == "0")
                Fail($"no hash tag of the writers belongs to {master.Shard}");
        }

        void Start(string label, string name, WriteTarget target, TimeSpan? failureTimeout, TimeSpan? fence) =>
            _deployments.Add(Project.Own(new WrittenDeployment(
                label, new LiveServers(Project, name), new NodeWriters(target), failureTimeout, fence)));
    }

    private async Task RunAsync(IReadOnlyList<NodeFault> faults)
    {
        foreach (var fault in faults)
        {
            // As in a node upgrade, the next drain begins as soon as all pods work.
            if (fault == faults[0] || fault.Kind != NodeFaultKind.Drain)
                await ReturnToOkAsync();
            await MeasureAsync(fault);
        }

        await ReturnToOkAsync();

        // A fault may also have lost writes that were found after an earlier fault.
        foreach (var deployment in _deployments)
        {
            var lost = await deployment.Writers.FindLostAsync();
            if (lost.Count > 0)
                Fail($"{deployment.Label}: {lost.Count} more writes are lost in the end, {lost[0]} to {lost[^1]}");
        }
    }

    /// <summary>If the deployments don't return by themselves, the test has failed, but goes on after an up.</summary>
    private async Task ReturnToOkAsync()
    {
        var startedAt = Timeline.Now;
        try
        {
            await Project.WaitUntilOkAsync();
            Timeline.Print($"status is ok after {(Timeline.Now - startedAt).TotalSeconds:0} s");
        }
        catch (Xunit.Sdk.XunitException notOk)
        {
            Fail(notOk.Message);
            Console.WriteLine(await Project.ReportAsync(startedAt));
            (await Project.UpAsync()).Succeeded();
            var status = await Project.RunAsync("status");
            status.Succeeded();
        }
    }

    private async Task MeasureAsync(NodeFault fault)
    {
        var measured = await MeasuredFault.PrepareAsync(fault, _deployments);
        var pods = (await Project.NodePodsAsync()).Where(pod => pod.Node == fault.Node).Select(pod => pod.Name);
        Timeline.Print($"{fault}, with {string.Join(' ', pods)}");

        DateTimeOffset endedAt;
        string logsOfFault;
        await using (var node = new LabNodeFaults(fault.Node))
        {
            await measured.CauseAsync(() => CauseAsync(fault, node));
            if (fault.Kind != NodeFaultKind.Drain)
                await ObserveAsync(fault, node, measured);

            // The pods of a node that was away are evicted when it returns, and their logs are deleted.
            logsOfFault = Project.ReadLogs(measured.StartedAt);
            endedAt = Timeline.Now;
            Timeline.Print($"{fault.Node} returns");
        }

        await Project.WaitUntilWholeAsync();
        var wholeAt = Timeline.Now;
        await measured.ConcludeAsync(_readSince);
        _readSince = wholeAt - s_overlap;
        await _table.AddAsync(measured.Outcomes.Select(outcome => outcome.ToRow(wholeAt - endedAt)));

        measured.Failures.ForEach(Fail);
        if (measured.Failures.Count > 0)
            Console.WriteLine($"During the fault:\n{logsOfFault}\nAfterwards:\n{await Project.ReportAsync(endedAt)}");
    }

    private static Task CauseAsync(NodeFault fault, LabNodeFaults node) => fault.Kind switch
    {
        NodeFaultKind.Drain => node.DrainAsync(),
        NodeFaultKind.Off => node.PowerOffAsync(),
        _ => node.CutAsync(),
    };

    /// <summary>A node stays off until Kubernetes has noticed that, and the clients go on.</summary>
    private static async Task ObserveAsync(NodeFault fault, LabNodeFaults node, MeasuredFault measured)
    {
        var shortestFault = Task.Delay(fault.Kind == NodeFaultKind.Cut ? NodeFault.CutDuration : TimeSpan.Zero);
        await measured.MeasureElectionsAsync();
        await node.WaitUntilNotReadyAsync();
        await measured.CheckWritersAsync();
        await shortestFault;
    }

    private void Fail(string failure)
    {
        _failures.Add(failure);
        Timeline.Print($"FAILED: {failure}");
    }
}

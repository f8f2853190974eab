using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Placement;

/// <summary>One Redis Cluster with the default placement and timeouts. Each test leaves it able to heal.</summary>
[Collection(WholeLabCollection.Name)]
public sealed class DefaultClusterTests(DefaultClusterTests.Deployed deployed)
    : IClassFixture<DefaultClusterTests.Deployed>
{
    private const string Name = CliProject.Deployment;
    private const int Shards = 3;

    private CliProject Project => deployed.Project;

    private LiveServers Servers => field ??= new LiveServers(Project, Name);

    [LabFact]
    public Task Up_NewCluster_HasOneMasterOnEachNode()
    {
        var status = deployed.FirstStatus;
        Assert.True(deployed.FirstMasters.Nodes().Length == Shards, status.Output);
        status.Succeeded();
        return Task.CompletedTask;
    }

    [LabFact]
    [Trait("Category", "Soak")]
    public Task Agents_AnEvictionCrowdsTheMasters_SpreadThemWithoutUp() => RunAsync(async scenario =>
    {
        await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, Name));
        await writers.GoOnAsync(Poll.Healing);
        var master = (await Servers.MastersAsync())[0];

        // Each node has a master, so the successor of this one is the second master of its node.
        await Project.EvictAsync(await FindAsync(master));
        var successor = await Servers.WaitForSuccessorAsync(master, Poll.Healing);
        await Servers.WaitUntilReplicaAsync(master.Name);
        await Project.WaitUntilWholeAsync();
        await scenario.CheckAsync(
            "status names the crowded node",
            async () => (await Project.RunAsync("status")).ExitedWith(3, "RI4985", successor.Node));

        await Project.WaitUntilOkAsync();
        Timeline.Print("status is ok again");
        Assert.Equal(Shards, (await Servers.MastersAsync()).Nodes().Length);
        await writers.GoOnAsync(Poll.Healing);
        await scenario.CheckWritesAsync(writers);
    });

    [LabFact]
    public Task Eviction_OfAMasterWhoseReplicaIsCutOff_IsRefused() => RunAsync(async scenario =>
    {
        var master = (await Servers.MastersAsync())[0];
        var replica = (await Servers.PodsAsync()).Single(pod => pod.Shard == master.Shard && pod.Name != master.Name);
        // The master of another shard is cut off too, and writers beside it would lose writes.
        await using var writers = new NodeWriters(
            await WriteTarget.ClusterAsync(Project, Name), [.. Lab.Nodes.Where(node => node != replica.Node)]);
        await writers.GoOnAsync(Poll.Healing);

        await scenario.CutFromPeersAsync(replica.Node);

        await Poll.UntilAsync(
            async () => !await IsReadyAsync(replica), TimeSpan.FromSeconds(25), () => $"{replica.Name} is unready");
        await Poll.UntilAsync(
            async () => (await Servers.AskAsync(replica, "CLUSTER", "INFO")).Contains("cluster_state:fail"),
            TimeSpan.FromMinutes(1), () => $"{replica.Name} notices that it is cut off");
        await StaysProtectedAsync(master, replica);
        await writers.GoOnAsync(Poll.Healing);

        await scenario.Node(replica.Node).HealAsync();
        await Project.EvictAsync(await FindAsync(master));
        await Servers.WaitForSuccessorAsync(master, Poll.Healing);
        await Servers.WaitUntilReplicaAsync(master.Name);
        await Project.WaitUntilWholeAsync();
        await scenario.CheckWritesAsync(writers);
    });

    [LabFact]
    public Task Commands_OnlyTheApiServerMissesANode_NameTheNodeAndReportNoLostSlots() => RunAsync(async scenario =>
    {
        var masters = await Servers.MastersAsync();
        var node = scenario.Node(masters[0].Node);
        await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, Name));
        await writers.GoOnAsync(Poll.Healing);

        await node.CutAsync(NodeLink.Api);

        await scenario.CheckAsync("messages before Kubernetes has noticed", () => NameTheNodeAsync(node.Name));
        await node.WaitUntilNotReadyAsync();
        await scenario.CheckAsync("messages while the node is NotReady", () => NameTheNodeAsync(node.Name));
        await writers.GoOnAsync(Poll.Healing);
        Assert.Equal(masters.Select(pod => pod.Name), (await Servers.MastersAsync()).Select(pod => pod.Name));

        await node.HealAsync();
        await Project.WaitUntilWholeAsync();
        await scenario.CheckWritesAsync(writers);
    });

    /// <summary>Rules that ignore zones pass most placements by chance, so the scheduler makes many.</summary>
    [LabFact]
    public async Task Scheduler_SixNodesInThreeZones_PutsTheMembersOfEachShardInDifferentZones()
    {
        const int Placements = 30;
        var statefulSets = await Project.ListAsync("StatefulSet", apiVersion: "apps/v1");
        Assert.Equal(Shards, statefulSets.Count);
        await using var nodes = new IdleNodes();
        await nodes.CreateAsync();

        for (var number = 1; number <= Placements; number++)
        {
            foreach (var zones in await nodes.ScheduleAsync(statefulSets))
                Assert.True(zones.Distinct().Count() == 2, $"placement {number}: {zones.Key} is in {zones.First()}");
        }
    }

    /// <summary>Runs the steps when all pods work and each node has a master, whatever test ran before.</summary>
    private Task RunAsync(Func<NodeScenario, Task> steps) => NodeScenario.RunAsync(Project, async scenario =>
    {
        await Project.WaitUntilWholeAsync();
        if ((await Servers.MastersAsync()).Nodes().Length < Shards)
            (await Project.UpAsync()).Succeeded();
        Assert.Equal(Shards, (await Servers.MastersAsync()).Nodes().Length);
        await steps(scenario);
    });

    /// <summary>Watches for longer than the kubelet needs to make a pod ready again.</summary>
    private async Task StaysProtectedAsync(NodePod master, NodePod replica)
    {
        for (var second = 0; second < 10; second++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1));
            Assert.False(await IsReadyAsync(replica), $"{replica.Name} is ready while it is cut off");
            Assert.False(await Project.TryEvictAsync(await FindAsync(master)), $"{master.Name} was evicted");
        }
    }

    /// <summary>The exit code 1 would claim that clients get errors, but the node's master serves them.</summary>
    private async Task NameTheNodeAsync(string node)
    {
        var status = (await Project.RunAsync("status")).BlamesOnly(node);
        Assert.True(status.Exit is 3 or 4, $"exit code {status.Exit}:\n{status.Output}");
        var preview = (await Project.RunAsync("preview")).BlamesOnly(node);
        foreach (var output in (string[])[status.Output, preview.Output])
            Assert.False(output.Contains("no member that answers owns", StringComparison.OrdinalIgnoreCase), output);
    }

    private async Task<bool> IsReadyAsync(NodePod pod) => (await FindAsync(pod)).Ready;

    private async Task<LivePod> FindAsync(NodePod pod) =>
        (await Project.PodsAsync()).Single(live => live.Name == pod.Name);

    public sealed class Deployed : ProjectFixture
    {
        /// <summary>The masters right after the first <c>up</c>.</summary>
        internal IReadOnlyList<NodePod> FirstMasters { get; private set; } = [];

        internal CliResult FirstStatus { get; private set; } = null!;

        protected override async Task SetUpAsync()
        {
            Project.FaultTolerance = null;
            Project.Write();
            (await Project.UpAsync()).Succeeded();
            FirstMasters = await new LiveServers(Project, Name).MastersAsync();
            FirstStatus = await Project.RunAsync("status");
        }
    }
}

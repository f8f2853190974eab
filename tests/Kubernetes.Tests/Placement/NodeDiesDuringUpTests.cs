using Kubernetes.Tests.Scaling;
using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Placement;

/// <summary>
/// A node dies while an update needs it. The next <c>up</c> finishes the change, and no key is lost except the writes
/// that no replica had yet.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class NodeDiesDuringUpTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;
    private const string QuickFailover = "nodeTimeout: 5s";

    private LiveServers Servers => field ??= new LiveServers(Project, Name);

    /// <summary>Redis 7.0 has no atomic migration, so the keys of an open slot are at both ends.</summary>
    [LabFact]
    public Task SlotMove_ASourceDiesWithOpenSlots_TheNextUpFinishesWithoutTheNode() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            const string Lines = $"{QuickFailover}\n      image: {Lab.OldRedisImage}";
            Project.Write(Lines);
            (await Project.UpAsync()).Succeeded();
            await BulkKeys.WriteAsync(Servers);
            await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, Name));
            await writers.GoOnAsync(Poll.Healing);

            // With the new master on the same node, half of the masters would die, and nobody would be elected.
            var source = (await Servers.MastersAsync())[0];
            await Lab.KubectlAsync("cordon", scenario.Node(source.Node).Name);
            Project.Write(Lines, shards: "4");
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            await run.WaitForAsync($"{Name}-topology updating", CliProject.Limit);
            await run.PowerOffAtAsync(
                scenario, source.Node, $"{source.Name} has open slots",
                async () => (await Servers.AskAsync(source, "CLUSTER", "NODES")).Contains("->-"));
            await scenario.Node(source.Node).UncordonAsync();
            await run.EndAfterFaultAsync();
            await scenario.Node(source.Node).WaitUntilNotReadyAsync();
            await scenario.CheckAsync(
                "all slots are served before the next up", () => BulkKeys.AssertAllInClusterAsync(Project, Name));

            (await Project.UpAsync()).Succeeded();

            await scenario.CheckAsync("all keys are there", () => BulkKeys.AssertAllInClusterAsync(Project, Name));
            await scenario.PowerOnAsync(source.Node);
            await Servers.WaitUntilReplicaAsync(source.Name);
            await Project.WaitUntilWholeAsync();
            await new LiveCluster(Project).IsEvenAsync(shards: 4, members: 8);
            await BulkKeys.AssertAllInClusterAsync(Project, Name);
            await scenario.CheckWritesAsync(writers);
        });

    /// <summary>The switch needs every proxy, so the next <c>up</c> comes after the return of the node.</summary>
    [LabFact]
    public Task RingChange_TheMasterDiesWhileItsKeysAreCopied_TheNextUpFinishes() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            DeclarePool(shards: 1);
            (await Project.UpAsync()).Succeeded();
            await BulkKeys.WriteAsync(Servers);
            var source = Assert.Single(await Servers.MastersAsync());
            await using var writers = new NodeWriters(await WriteTarget.PoolAsync(Project, Name));
            await writers.GoOnAsync(Poll.Healing);

            DeclarePool(shards: 2);
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            var receiver = await WaitForNewShardAsync(run);
            await run.PowerOffAtAsync(
                scenario, source.Node, "the new shard has its first keys",
                async () => await BulkKeys.CountAsync(Servers, receiver) > 0);
            Assert.DoesNotContain("moved in", run.Text);
            await Servers.WaitForSuccessorAsync(source, Poll.Healing);
            await run.EndAfterFaultAsync();
            await scenario.PowerOnAsync(source.Node);
            await Servers.WaitUntilReplicaAsync(source.Name);
            await WaitUntilMembersAreReadyAsync();

            (await Project.UpAsync()).Succeeded();

            await Project.WaitUntilWholeAsync();
            await writers.GoOnAsync(Poll.Healing);
            await using var client = await Project.ConnectAsync(Name, 22121);
            await client.HasAllAsync("key", BulkKeys.Count);
            await scenario.CheckWritesAsync(writers);
            (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        });

    [LabFact]
    public Task RollingUpdate_TheNodeOfTheRestartingPodDies_TheNextUpPostponesAndALaterOneFinishes() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            Project.Write(QuickFailover);
            (await Project.UpAsync()).Succeeded();
            await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, Name));
            await writers.GoOnAsync(Poll.Healing);
            var members = await Servers.PodsAsync();

            Project.Write($"{QuickFailover}\n      config: {{ tcp-backlog: \"500\" }}");
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            var node = (await WaitForRestartAsync(run, members)).Node;
            await scenario.PowerOffAsync(node);

            var stopped = await run.EndAfterFaultAsync();
            await scenario.CheckAsync("the update stops, and the next one postpones the restarts", async () =>
            {
                stopped.Failed("RI5142", node);
                (await Project.UpAsync()).Succeeded().Says("RI5140", node);
            });
            await writers.GoOnAsync(Poll.Healing, node);
            await scenario.PowerOnAsync(node);
            await WaitUntilMembersAreReadyAsync();

            (await Project.UpAsync()).Succeeded();

            foreach (var member in members)
                Assert.Equal("tcp-backlog\n500", await Project.RedisAsync(member.Name, "CONFIG GET tcp-backlog"));
            await Project.WaitUntilWholeAsync();
            await scenario.CheckWritesAsync(writers);
            (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        });

    private void DeclarePool(int shards) => Project.WriteDeployment(Name, $$"""
        topology: twemproxy
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        pools: { a: { shards: {{shards}}, replicasPerShard: 1, hash: murmur, {{Small}}, {{Claims}} } }
        """);

    /// <summary>Returns the first master of the pool's second shard, as soon as it has an address.</summary>
    private async Task<NodePod> WaitForNewShardAsync(CliRun run)
    {
        NodePod? master = null;
        await Poll.UntilAsync(
            async () =>
            {
                Assert.False(run.HasExited, run.Text);
                master = (await Servers.PodsAsync()).FirstOrDefault(pod => pod.Name == $"{Name}-a-1-0");
                return master is { Address: not "" };
            },
            CliProject.Limit, () => $"the new shard:\n{run.Text}");
        return master!;
    }

    /// <summary>Returns the first of these members that the update has deleted, as it was before.</summary>
    private async Task<NodePod> WaitForRestartAsync(CliRun run, IReadOnlyList<NodePod> members)
    {
        NodePod? restarting = null;
        await Poll.UntilAsync(
            async () =>
            {
                Assert.False(run.HasExited, run.Text);
                var running = (await Project.PodsAsync()).Select(pod => pod.Name);
                restarting = members.ExceptBy(running, member => member.Name).FirstOrDefault();
                return restarting is not null;
            },
            CliProject.Limit, () => $"the first restart:\n{run.Text}");
        Timeline.Print($"{restarting!.Name} restarts");
        return restarting!;
    }

    /// <summary><c>status</c> can't be used, because it reports the unfinished change.</summary>
    private Task WaitUntilMembersAreReadyAsync() => Poll.UntilAsync(
        async () => (await Servers.PodsAsync()).All(pod => pod.IsReady), Poll.Healing, () => "ready members");
}

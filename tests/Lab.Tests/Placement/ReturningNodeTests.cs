using RedisInfra.Runner.Lab;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Placement;

/// <summary>A node is cut off and comes back, three times, while clients on every node write.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ReturningNodeTests : ProjectFixture
{
    private const int Limit = 20 * 60 * 1000;
    private const string Servers = "app.kubernetes.io/component=node";

    private static readonly int[] s_cutSeconds = [4, 4, 4, 7, 7, 12, 18, 18];
    private static readonly TimeSpan s_gap = TimeSpan.FromSeconds(1.5);

    /// <summary>The longest cut, and the time for which a replaced master takes writes afterwards.</summary>
    private static readonly TimeSpan s_longestLoss = TimeSpan.FromSeconds(30);

    [LabFact(Timeout = Limit)]
    public Task Servers_AreReplacedWhileCutOffFromNfs_NoWriteOfTheirSuccessorsIsLost() =>
        Project.ReportOnFailureAsync(async () =>
        {
            Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
            var storage = $"storage: {{ nfs: {{ server: 10.250.0.2, path: /export/{Project.Namespace} }} }}";
            Project.WriteDeployments(
                ("alone", $"topology: standalone\nworkload: deployment\n{Small}\n{storage}"),
                ("pool", $"topology: twemproxy\npools: {{ main: {{ shards: 2, {Small}, {storage} }} }}"));
            (await Project.UpAsync()).Succeeded();
            var nodes = Lab.Nodes.Select(node => Project.Own(new LabNodeFaults(node))).ToList();
            await MoveServersAsync(nodes, nodes[0]);
            NodeWriters[] writers =
            [
                Project.Own(new NodeWriters(await WriteTarget.ServiceAsync(Project, "alone"))),
                Project.Own(new NodeWriters(await WriteTarget.PoolAsync(Project, "pool"))),
            ];

            foreach (var (node, next) in nodes.Zip([.. nodes.Skip(1), nodes[0]]))
            {
                await GoOnAsync(writers);
                var cutAt = Timeline.Now;

                // The servers must be blocked in a write before their clients are gone.
                await node.CutAsync(NodeLink.Nfs);
                await Task.Delay(TimeSpan.FromSeconds(2));
                await node.CutAsync(NodeLink.Peers, NodeLink.Api, NodeLink.Dns);
                await MoveServersAsync(nodes, next, "--force");
                var replacedAt = Timeline.Now;
                await GoOnAsync(writers, node.Name);
                await node.HealAsync();
                await GoOnAsync(writers);
                await Project.WaitUntilOkAsync();
                var backAt = Timeline.Now;
                (await Project.RunAsync("restart", "alone", "--yes")).Succeeded();
                (await Project.RunAsync("restart", "pool", "--yes")).Succeeded();

                await GoOnAsync(writers);
                foreach (var writer in writers)
                    Assert.DoesNotContain(await writer.FindLostAsync(), write => !IsOfOldServer(write));
                Timeline.Print($"{node.Name} is back, and the servers have restarted with all writes");

                bool IsOfOldServer(AcknowledgedWrite write) => write.AcknowledgedAt >= cutAt
                    && write.AcknowledgedAt <= (write.Node == node.Name ? backAt : replacedAt);
            }
        });

    [LabFact(Timeout = Limit)]
    public Task Link_OfAClustersMasterFlaps_LosesNoMoreThanOneCut() => Project.ReportOnFailureAsync(async () =>
    {
        Project.FaultTolerance = null;
        Project.WriteDeployments(("orders", LinesOf("cluster")));
        (await Project.UpAsync()).Succeeded();
        var cluster = new LiveServers(Project, "orders");
        var writers = Project.Own(new NodeWriters(await WriteTarget.ClusterAsync(Project, "orders")));
        List<TimeSpan> losses = [];

        for (var run = 0; run < 3; run++)
        {
            await GoOnAsync([writers]);

            // If a node with two masters is cut off, no replica is elected.
            var masters = (await cluster.MastersAsync()).GroupBy(master => master.Node);
            await using var node = new LabNodeFaults(masters.First(onNode => onNode.Count() == 1).Key);
            foreach (var seconds in s_cutSeconds)
            {
                await node.CutAsync(NodeLink.Peers);
                await Task.Delay(TimeSpan.FromSeconds(seconds));
                await node.HealAsync();
                await Task.Delay(s_gap);
            }

            await Project.WaitUntilWholeAsync();
            var lost = await writers.FindLostAsync();
            losses.Add(lost.Count == 0 ? TimeSpan.Zero : lost[^1].AcknowledgedAt - lost[0].AcknowledgedAt);
            Timeline.Print($"{node.Name} has lost {lost.Count} writes of {losses[^1].TotalSeconds:0.0} s");
        }

        Assert.All(losses, loss => Assert.InRange(loss, TimeSpan.Zero, s_longestLoss));
    });

    private static Task GoOnAsync(NodeWriters[] writers, params string[] exceptNodes) =>
        Task.WhenAll(writers.Select(writer => writer.GoOnAsync(Poll.Healing, exceptNodes)));

    /// <summary>Deletes the pods of all servers, and waits until their replacements exist on one node.</summary>
    private async Task MoveServersAsync(List<LabNodeFaults> nodes, LabNodeFaults target, params string[] options)
    {
        var others = nodes.Except([target]).ToList();
        await Task.WhenAll(others.Select(node => node.CordonAsync()));
        await Project.KubectlAsync(["delete", "pod", "-l", Servers, .. options]);
        await Poll.UntilAsync(
            async () => (await Project.NodePodsAsync(Servers)).Count(pod => pod.Node == target.Name) == 3,
            Poll.Healing, () => $"three servers on {target.Name}");
        await Task.WhenAll(others.Select(node => node.UncordonAsync()));
    }
}

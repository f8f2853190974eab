using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Placement;

// The stack of the journey, its writers, and what several steps do with them.
public sealed partial class NodeJourney
{
    private static readonly TimeSpan s_nodeTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan s_downAfter = TimeSpan.FromSeconds(5);

    /// <summary>downAfter, the documented margin of 2 s, and 3 s for a busy machine.</summary>
    private static readonly TimeSpan s_setFence = TimeSpan.FromSeconds(10);

    private LiveServers Cluster => field ??= new LiveServers(Project, "orders");

    private LiveServers Set => field ??= new LiveServers(Project, "sessions");

    private LiveServers Standalone => field ??= new LiveServers(Project, "cache");

    private IEnumerable<WrittenDeployment> Deployments => Project.Owned.OfType<WrittenDeployment>();

    private IEnumerable<LabNodeFaults> Nodes => Project.Owned.OfType<LabNodeFaults>();

    /// <summary>
    /// Redis 7.0 has no atomic migration, so the cluster opens its slots to move them. The clock of the set's image can
    /// be changed. Only the cluster's volumes are tied to their nodes.
    /// </summary>
    protected override async Task DeployAsync()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.FaultTolerance = null;
        Project.WriteDeployments($$"""
            orders:
              topology: cluster
              image: {{Lab.OldRedisImage}}
              nodeTimeout: {{s_nodeTimeout.Seconds}}s
              storage: { claims: { size: 200Mi, storageClass: lab-disk } }
              {{Small}}
            sessions:
              topology: sentinel
              image: docker.io/lab/redis:8.8
              proxy: { resources: { cpu: 20m, memory: 64Mi } }
              storage: { claims: { size: 100Mi, storageClass: lab-movable } }
              {{Small}}
            cache:
              topology: standalone
              persistence: { appendOnly: always }
              storage: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}, size: 100Mi } }
              {{Small}}
            """);
        (await Project.UpAsync()).Succeeded();

        var clusterFence = WrittenDeployment.ClusterFence(s_nodeTimeout);
        Start(Cluster, await WriteTarget.ClusterAsync(Project, "orders"), s_nodeTimeout, clusterFence);
        Start(Set, await WriteTarget.ServiceAsync(Project, "sessions"), s_downAfter, s_setFence);
        Start(Set, await WriteTarget.SentinelsAsync(Project, "sessions"), s_downAfter, s_setFence);
        Start(Standalone, await WriteTarget.ServiceAsync(Project, "cache"), null, null);
        await WritersGoOnAsync();

        // The project ends after a failed step, and thereby undoes that step's faults.
        foreach (var node in Lab.Nodes)
            Project.Own(new LabNodeFaults(node));

        void Start(LiveServers servers, WriteTarget target, TimeSpan? failureTimeout, TimeSpan? fence) =>
            Project.Own(new WrittenDeployment(target.Name, servers, new NodeWriters(target), failureTimeout, fence));
    }

    private LabNodeFaults NodeOf(NodePod pod) => Nodes.Single(node => node.Name == pod.Node);

    private Task<MeasuredFault> PrepareAsync(NodeFaultKind kind, LabNodeFaults node) =>
        MeasuredFault.PrepareAsync(new NodeFault(kind, node.Name), Deployments);

    private NodeWriters WritersOf(string name) => Deployments.Single(deployment => deployment.Label == name).Writers;

    private Task WritersGoOnAsync(params string[] exceptNodes) =>
        Task.WhenAll(Deployments.Select(deployment => deployment.Writers.GoOnAsync(Poll.Healing, exceptNodes)));

    private async Task AssertNothingIsLostAsync()
    {
        await WritersGoOnAsync();
        foreach (var deployment in Deployments)
            Assert.Empty(await deployment.Writers.FindLostAsync());
    }

    private async Task AssertAllAreSpreadAsync()
    {
        (await Project.RunAsync("status")).Succeeded();
        Assert.Equal<string>(Lab.Nodes, (await Cluster.MastersAsync()).Nodes());
        Assert.Equal<string>(Lab.Nodes, (await Set.PodsAsync()).Nodes());
    }

    private async Task PromoteAsync(string deployment, IEnumerable<NodePod> members)
    {
        var servers = new LiveServers(Project, deployment);
        var names = members.Select(member => member.Name);
        foreach (var member in (await servers.PodsAsync()).IntersectBy(names, pod => pod.Name))
        {
            if (!await servers.IsMasterAsync(member))
                (await Project.RunAsync("switchover", deployment, member.Name, "--yes")).Succeeded();
            Assert.True(await servers.IsMasterAsync(member), $"{member.Name} isn't the master");
        }
    }

    private async Task<string[]> ListMastersAsync() =>
        [.. (await Cluster.MastersAsync()).Concat(await Set.MastersAsync()).Select(master => master.Name)];

    private Task<string> ListPvcsAsync() => Project.KubectlAsync("get", "pvc", "-o", "jsonpath={..metadata.uid}");

    /// <summary>The taint makes Kubernetes delete the node's pods. A command stops if that changes its plan.</summary>
    private Task WaitUntilEmptyAsync(LabNodeFaults node, int clusterMembers) => Poll.UntilAsync(
        async () => !(await Project.NodePodsAsync()).Nodes().Contains(node.Name)
            && (await Cluster.PodsAsync()).Count == clusterMembers,
        Poll.Healing, () => $"new pods for the pods of {node.Name}");

    private static async Task EachSecondAsync(int seconds, Func<Task> check)
    {
        for (var second = 0; second < seconds; second++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1));
            await check();
        }
    }
}

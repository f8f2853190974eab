using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Placement;

/// <summary>A node dies with a master of a Redis Cluster and the master of a Sentinel set, and returns later.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class DeadNodeTests : ProjectFixture
{
    /// <summary>A command that waits for the pods of the dead node needs two minutes or more.</summary>
    private static readonly TimeSpan s_withoutWaiting = TimeSpan.FromSeconds(60);

    private LiveServers Cluster => field ??= new LiveServers(Project, "orders");

    private LiveServers Set => field ??= new LiveServers(Project, "cache");

    [LabFact]
    public Task DeadNode_IsSurvivedAndDeployedAround_AndItsMasterReturnsAsAReplica() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            Declare(minReplicasToWrite: 2);
            (await Project.UpAsync()).Succeeded();
            var setMaster = Assert.Single(await Set.MastersAsync());
            var node = setMaster.Node;
            var clusterMaster = Assert.Single(await Cluster.MastersAsync(), master => master.Node == node);
            await using var writers = new NodeWriters(await WriteTarget.ClusterAsync(Project, "orders"));
            await writers.GoOnAsync(Poll.Healing);

            await scenario.PowerOffAsync(node);

            await Cluster.WaitForSuccessorAsync(clusterMaster, TimeSpan.FromMinutes(1));
            var newSetMaster = await Set.WaitForSuccessorAsync(setMaster, TimeSpan.FromMinutes(1));
            await writers.GoOnAsync(TimeSpan.FromMinutes(1), node);
            Timeline.Print("the cluster goes on without a person");
            await scenario.Node(node).WaitUntilNotReadyAsync();

            await scenario.CheckAsync("status names the node", () => StatusNamesTheNodeAsync(node));
            await scenario.CheckAsync("a restart is refused", () => RestartIsRefusedAsync(node));
            await scenario.CheckAsync("a live setting applies", () => LiveSettingAppliesAsync(newSetMaster, node));

            Declare(minReplicasToWrite: 0, shards: 4);
            (await Project.UpAsync()).Succeeded().Says("4,096 slots");
            Timeline.Print("the cluster has a fourth shard");

            await scenario.PowerOnAsync(node);
            await scenario.CheckAsync(
                "a master that has missed a scale-out returns as a replica without an up",
                () => Cluster.WaitUntilReplicaAsync(clusterMaster.Name));
            await scenario.CheckAsync("all pods work again", Project.WaitUntilWholeAsync);
            await scenario.CheckWritesAsync(writers);
        });

    /// <summary>The set has only one replica left, so its master refuses writes (RI5112).</summary>
    private async Task StatusNamesTheNodeAsync(string node) =>
        (await Project.RunAsync("status")).ExitedWith(1, "RI4930", "RI5112").BlamesOnly(node);

    private async Task RestartIsRefusedAsync(string node)
    {
        Declare(minReplicasToWrite: 2, memory: "160Mi");
        (await RunQuicklyAsync("preview")).Refused("RI5141").BlamesOnly(node);
    }

    private async Task LiveSettingAppliesAsync(NodePod master, string node)
    {
        Assert.Contains("NOREPLICAS", await Set.AskAsync(master, "SET", "key", "value"));
        Declare(minReplicasToWrite: 0);

        (await RunQuicklyAsync("preview")).Succeeded().BlamesOnly(node);
        (await RunQuicklyAsync("up", "--yes", "--skip-preview")).Succeeded().BlamesOnly(node);

        Assert.Equal("OK", await Set.AskAsync(master, "SET", "key", "value"));
    }

    private async Task<CliResult> RunQuicklyAsync(string verb, params string[] more)
    {
        var startedAt = Timeline.Now;
        var result = await Project.RunAsync(verb, more);
        var took = Timeline.Now - startedAt;
        Timeline.Print($"{verb} took {took.TotalSeconds:0} s");
        Assert.True(took < s_withoutWaiting, $"{verb} took {took.TotalSeconds:0} s:\n{result.Output}");
        return result;
    }

    private void Declare(int minReplicasToWrite, int shards = 3, string memory = "128Mi") =>
        Project.WriteDeployments($$"""
            orders:
              topology: cluster
              shards: {{shards}}
              resources: { cpu: 20m, memory: {{memory}} }
              {{Claims}}
            cache:
              topology: sentinel
              minReplicasToWrite: {{minReplicasToWrite}}
              proxy: none
              {{Small}}
              {{Claims}}
            """);
}

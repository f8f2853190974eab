namespace Kubernetes.Tests.Stopping;

/// <summary>docs/how-to/stop.md, for all topologies. Their 26 pods need two cores to themselves.</summary>
[Collection(WholeLabCollection.Name)]
public sealed class StopTests : ProjectFixture
{
    private const string Stopped = "stopped: true,";
    private const string Small = "resources: { cpu: 10m, memory: 64Mi }";
    private const string Jvm = "resources: { cpu: 10m, memory: 256Mi }";
    private const string Pvcs = SmallDeployment.Claims;
    private const string SnapshotsOnly = "persistence: { appendOnly: off, snapshots: true }";

    [LabFact]
    public async Task AllTopologies_StoppedWhileClientsWrite_ComeBackWithEveryAcknowledgedWrite()
    {
        await Project.CreateClaimAsync("backups");
        WriteDurable();
        await Project.UsePlainPulumiAsync();
        (await Project.UpAsync()).Succeeded();

        // The master of the set is no longer the member that a new set would choose.
        await Project.ReplacePodsAsync("set-0");
        string[] node = [Lab.Nodes[0]];
        await using var alone = new NodeWriters(await WriteTarget.ServiceAsync(Project, "alone"), node);
        await using var pool = new NodeWriters(await WriteTarget.PoolAsync(Project, "pool"), node);
        await using var set = new NodeWriters(await WriteTarget.ServiceAsync(Project, "set"), node);
        await using var shards = new NodeWriters(await WriteTarget.ClusterAsync(Project, "shards"), node);
        await using var ensemble = new NodeWriters(await WriteTarget.ZookeeperAsync(Project, "zk"), node);
        NodeWriters[] writers = [alone, pool, set, shards, ensemble];
        await Task.WhenAll(writers.Select(writer => writer.GoOnAsync(Poll.Healing)));

        WriteDurable(Stopped);
        (await Project.RunAsync("up", "--yes")).Succeeded().Says("[effect: stop]");
        Assert.Empty(await Project.ListAsync("Pod", "!job-name"));
        (await Project.RunAsync("up", "--yes", "--skip-preview", "--refresh", "--expect-no-changes")).Succeeded();

        Project.IsPlain = false;
        (await Project.RunAsync("status")).Succeeded().Says("stopped");
        (await Project.RunAsync("connect", "shards", "--", "PING")).Failed("RI4750");
        (await Project.RunAsync("backup run")).Failed("RI4750");

        WriteDurable();
        (await Project.RunAsync("up", "--yes", "--fail-on", "data-loss")).Succeeded().Says("starts 6 pods");
        foreach (var writer in writers)
        {
            await writer.GoOnAsync(Poll.Healing);
            Assert.Empty(await writer.FindLostAsync());
            Console.WriteLine($"{writer.Name}: {writer.WritesSince(default).Count} writes, none lost");
        }

        var events = (await Project.RunAsync("events", "--all")).Succeeded().Output;
        string[] pods = ["alone-0", "pool-main-0", "set-1", "shards-0-0", "shards-0-1", "zk-0"];
        Assert.All(pods, pod => Assert.Matches($"{pod} +pod-stop", events));
        Assert.Matches("shards-.* waits for the last writes", events);
    }

    private void WriteDurable(string all = "") => Project.WriteDeployments($$"""
        alone: { topology: standalone, {{all}} networkPolicy: false, {{Pvcs}}, {{Small}}, {{SnapshotsOnly}},
          tls: { plainText: true }, monitoring: {}, backups: { to: { claim: { name: backups } } } }
        pool: { topology: twemproxy, {{all}} networkPolicy: false, proxy: { {{Small}} }, pools: {
          main: { port: 22121, shards: 2, {{Pvcs}}, {{Small}} },
          safe: { port: 22122, shards: 1, replicasPerShard: 1, {{Pvcs}}, {{Small}} } } }
        set: { topology: sentinel, {{all}} networkPolicy: false, {{Pvcs}}, {{Small}}, {{SnapshotsOnly}},
          replicasPerShard: 1 }
        shards: { topology: cluster, {{all}} networkPolicy: false, {{Small}}, {{SnapshotsOnly}},
          storage: { claims: { size: 100Mi, retentionPolicy: Delete } } }
        zk: { topology: zookeeper, {{all}} networkPolicy: false, {{Pvcs}}, {{Jvm}}, servers: 1 }
        """);
}

using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Placement;

/// <summary>A node dies while the Job of a backup or a restore needs it. No key is lost.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class NodeDiesDuringJobTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;
    private const string QuickCluster = $"topology: cluster\nnodeTimeout: 5s\n{Small}\n{Claims}";

    private static string Backups => "backups: { to: { claim: { name: backups } }, "
        + $"schedule: {BackupLab.InTwelveHours}, testSchedule: {BackupLab.InTwelveHours} }}";

    private LiveServers Servers => field ??= new LiveServers(Project, Name);

    [LabFact]
    public Task Backup_TheJobDiesWithAMasterDuringItsSnapshots_TheNextUpAndBackupSucceedWithoutTheNode() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            const int Keys = 900;
            Project.WriteDeployment(Name, $"{QuickCluster}\n{Backups}");
            (await Project.UpAsync()).Succeeded();
            await BulkKeys.WriteAsync(Servers, Keys);
            var members = await Servers.PodsAsync();
            // Each snapshot now takes about ten seconds, like the snapshot of a large shard.
            await SetDelayPerKeyAsync(members, microseconds: 30_000);

            await using var run = Project.Start("backup", "run");
            var job = await WaitForJobAsync(run, "app.kubernetes.io/component=backup");
            await run.WaitForMomentAsync("a member sends its snapshot", () => IsAnySavingAsync(members));
            await scenario.PowerOffAsync(job.Node);
            await SetDelayPerKeyAsync(members.Where(member => member.Node != job.Node), microseconds: 0);
            (await run.EndAfterFaultAsync()).Failed(job.Node);
            await scenario.Node(job.Node).WaitUntilNotReadyAsync();

            (await Project.UpAsync()).Succeeded();
            (await Project.RunAsync("backup", "run")).Succeeded().Says($"has {Keys} keys in");
            (await Project.RunAsync("backup", "verify")).Succeeded().Says($"restores {Keys} keys in");

            await BulkKeys.AssertAllInClusterAsync(Project, Name, Keys);
        });

    /// <summary>A restore waits for the replicas, so it only finishes after the return of the node.</summary>
    [LabFact]
    public Task Restore_AMasterDiesWithAPartOfItsKeys_TheNextUpFinishes() =>
        NodeScenario.RunAsync(Project, async scenario =>
        {
            Project.WriteDeployment("source", $"{LinesOf("standalone")}\n{Backups}");
            (await Project.UpAsync()).Succeeded();
            await BulkKeys.WriteAsync(new LiveServers(Project, "source"));
            (await Project.RunAsync("backup", "run")).Succeeded();

            const string Restore = "restore: { from: { claim: { name: backups, folder: source } }, backup: latest }";
            Project.WriteDeployment(Name, $"{QuickCluster}\n{Restore}");
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            var job = await WaitForJobAsync(run, $"job-name={Name}-restore");
            var jobUid = await Project.UidAsync(job.Name);
            var masters = await Servers.MastersAsync();
            var master = masters.First(candidate => candidate.Node != job.Node);
            await run.WaitForMomentAsync(
                $"{master.Name} has its first keys", async () => await BulkKeys.CountAsync(Servers, master) > 0);

            // The Job's agent copies the keys, so the restore can't end while that agent is stopped.
            await using (await PodFaults.StopAgentAsync(jobUid))
            {
                var restored = await Task.WhenAll(masters.Select(pod => BulkKeys.CountAsync(Servers, pod)));
                Assert.InRange(restored.Sum(), 1, BulkKeys.Count - 1);
                await scenario.PowerOffAsync(master.Node);
            }

            await Servers.WaitForSuccessorAsync(master, Poll.Healing);
            await scenario.Node(master.Node).WaitUntilNotReadyAsync();
            await scenario.PowerOnAsync(master.Node);
            await Servers.WaitUntilReplicaAsync(master.Name);
            await run.EndAfterFaultAsync();

            (await Project.UpAsync()).Succeeded();

            await Project.WaitUntilWholeAsync();
            await BulkKeys.AssertAllInClusterAsync(Project, Name);
        });

    /// <summary>The backups are on a volume that every node can mount.</summary>
    protected override Task SetUpAsync() => Project.ApplyAsync("""
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: backups }
        spec:
          storageClassName: lab-movable
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 100Mi } }
        """);

    /// <summary>Returns the pod of a Job, as soon as it has a node.</summary>
    private async Task<NodePod> WaitForJobAsync(CliRun run, string labels)
    {
        NodePod? job = null;
        await Poll.UntilAsync(
            async () =>
            {
                Assert.False(run.HasExited, run.Text);
                job = (await Project.NodePodsAsync(labels)).FirstOrDefault(pod => pod.Node != "");
                return job is not null;
            },
            CliProject.Limit, () => $"a pod with {labels}:\n{run.Text}");
        return job!;
    }

    private async Task SetDelayPerKeyAsync(IEnumerable<NodePod> members, int microseconds)
    {
        foreach (var member in members)
            Assert.Equal("OK", await Project.RedisAsync(member.Name, $"CONFIG SET rdb-key-save-delay {microseconds}"));
    }

    private async Task<bool> IsAnySavingAsync(IEnumerable<NodePod> members)
    {
        var infos = await Task.WhenAll(members.Select(member => Servers.AskAsync(member, "INFO", "persistence")));
        return infos.Any(info => info.Contains("rdb_bgsave_in_progress:1"));
    }
}

using System.Diagnostics;

namespace Kubernetes.Tests.EndToEnd;

/// <summary>
/// Changes and faults of a Redis Cluster while eight clients write. Each finds a whole cluster and leaves one. The
/// results are the table in docs/reliability.md.
/// </summary>
[Collection(LabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ReliabilityTests(DeployedProject deployed) : IClassFixture<DeployedProject>
{
    /// <summary>The writes that a master may have acknowledged and not yet sent to its replica.</summary>
    private const int NotReplicated = 100;
    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(30);

    private CliProject Project => deployed.Project;

    private LiveCluster Cluster => deployed.Cluster;

    [LabTheory]
    [InlineData("all pods restart, one after another", "pod: { annotations: { changed: \"1\" } }")]
    [InlineData("a setting that servers take up", "config: { maxmemory-samples: \"7\" }")]
    [InlineData("TLS is switched on beside plain text, and off", "tls: { plainText: true }")]
    [InlineData("new passwords of replicas and of the administrator", "ownUsersRevision: second")]
    public Task Change_LosesNothing(string change, string lines) => ThroughAsync($"change: {change}", 0, async () =>
    {
        Project.Write(lines);
        (await Project.UpAsync()).Succeeded();
        Project.Write();
        (await Project.UpAsync()).Succeeded();
    });

    [LabFact]
    public Task Scale_OutAndIn_LosesNothing() => ThroughAsync("change: 3 to 4 to 3 shards", 0, async () =>
    {
        Project.Write(shards: "4");
        (await Project.UpAsync()).Succeeded();
        Project.Write();
        (await Project.UpAsync()).Succeeded();
    });

    [LabTheory]
    [InlineData("a master's pod is deleted", 1, 0)]
    [InlineData("both pods of a shard are deleted", 2, 0)]
    [InlineData("all pods are deleted", 6, 0)]
    public Task Pods_Deleted_ComeBackWithEveryKey(string fault, int count, int mayBeLost) =>
        ThroughAsync($"fault: {fault}", mayBeLost, async () =>
        {
            string[] pods = count == 1 ? [(await Cluster.MastersAsync())[0]] : [.. LiveCluster.Pods.Take(count)];
            await Project.KubectlAsync(["delete", "pod", .. pods, "--wait=false"]);
        });

    [LabTheory]
    [InlineData("a master's process is killed, as when memory runs out", 1)]
    [InlineData("the processes of all masters are killed at once", 3)]
    public Task Processes_Killed_LoseAtMostWhatWasNotReplicated(string fault, int count) =>
        ThroughAsync($"fault: {fault}", count * NotReplicated, async () =>
        {
            foreach (var master in (await Cluster.MastersAsync()).Take(count))
                PodFaults.KillProcess(await Project.UidAsync(master));
        });

    [LabTheory]
    [InlineData("a master's process is stopped for 30 s", false)]
    [InlineData("a master's link is cut for 30 s", true)]
    public Task Master_SilentForAWhile_LosesAtMostWhatWasNotReplicated(string fault, bool isLink) =>
        ThroughAsync($"fault: {fault}", NotReplicated, async () =>
        {
            var master = await Project.UidAsync((await Cluster.MastersAsync())[0]);
            await using (isLink ? await PodFaults.CutLinkAsync(master) : await PodFaults.StopProcessAsync(master))
                await Task.Delay(s_fault);
        });

    [LabFact]
    public Task NodeAgent_Restarted_LosesNothing() => ThroughAsync("fault: the kubelet is restarted", 0, async () =>
    {
        await using (await PodFaults.StopAgentAsync())
            await Task.Delay(TimeSpan.FromSeconds(5));
    });

    /// <summary>Measures writes during a change or fault until the cluster is whole again.</summary>
    private Task ThroughAsync(string what, int mayBeLost, Func<Task> happens) =>
        ScenarioRuns.OfAsync("cluster", what, async () =>
        {
            await Cluster.IsWholeAsync(Poll.Healing);
            await using var workload = await Workload.StartAsync(Cluster, keys: 500);
            await workload.HasAllKeysAsync(Poll.Healing);
            workload.TakeLongest();

            await happens();
            var ended = Stopwatch.GetTimestamp();
            await workload.GoesOnAsync(Poll.Healing);
            await Cluster.IsWholeAsync(Poll.Healing);
            var recovery = Stopwatch.GetElapsedTime(ended);

            var longest = workload.TakeLongest();
            var lost = (await workload.FindLostAsync()).Count;
            Assert.InRange(lost, 0, mayBeLost);
            return $"{lost} of {workload.Acknowledged} writes lost; "
                + $"a write waited {longest.TotalSeconds:0.0} s at most; "
                + $"whole {recovery.TotalSeconds:0} s after the end";
        });
}

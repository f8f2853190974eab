using System.Diagnostics;

namespace Lab.Tests.Reliability;

/// <summary>
/// Changes and faults of Sentinel sets, single servers and pools while applications write. Each step is a row of the
/// table in docs/explanation/reliability.md.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class SetServerAndPoolTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;

    /// <summary>The writes that a master may have acknowledged and not yet sent to a replica.</summary>
    private const int NotReplicated = 100;
    private const string Disks =
        "storage: { claims: { size: 200Mi, storageClass: lab-disk, retentionPolicy: Delete } }";
    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(15), s_pause = TimeSpan.FromMilliseconds(15);

    [LabTheory]
    [InlineData(5)]
    [InlineData(60)]
    public Task SentinelSet_LosesNothingThatWasReplicated(int downAfter)
    {
        var set = new LiveSet(Project, Name);
        return AllAsync(new(
            $"sentinel, {downAfter} s", [Name, $"{Name}/sentinel"], set.MasterAsync, NotReplicated,
            memory => $"topology: sentinel\ndownAfter: {downAfter}s\n{Disks}\n{Resources(memory)}"));
    }

    [LabFact]
    public Task SingleServer_LosesNothing() => AllAsync(new(
        "standalone", [Name], () => Task.FromResult($"{Name}-0"), 0,
        memory => $"topology: standalone\n{Disks}\n{Resources(memory)}"));

    [LabFact]
    public Task Pool_LosesNothing() => AllAsync(new(
        "twemproxy", [$"{Name}/a"], () => Task.FromResult($"{Name}-a-0"), 0,
        memory => $"topology: twemproxy\npools: {{ a: {{ shards: 2, {Disks}, {Resources(memory)} }} }}"));

    [LabFact]
    public Task PoolWithReplicas_LosesNothingThatWasReplicated() => AllAsync(new(
        "twemproxy, replicas", [$"{Name}/a"],
        async () => $"{Name}-a-0-{((await Project.RedisAsync($"{Name}-a-0-0", "ROLE"))[0] == 'm' ? 0 : 1)}",
        NotReplicated,
        memory => $"topology: twemproxy\npools: {{ a: {{ shards: 1, replicasPerShard: 1, "
            + $"{Disks}, {Resources(memory)} }} }}"));

    private static string Resources(int memory) => $"resources: {{ cpu: 20m, memory: {memory}Mi }}";

    private async Task AllAsync(Trial trial)
    {
        await UpAsync(160);
        await ThroughAsync(trial, "change: a setting that restarts all servers", 0, _ => UpAsync(128));
        await ThroughAsync(
            trial, "fault: the master's pod is deleted", 0, master => Project.DeletePodsAsync(master));
        await ThroughAsync(trial, "fault: the master's process is killed", trial.MayBeLost, async master =>
            PodFaults.KillProcess(await Project.UidAsync(master)));
        await ThroughAsync(trial, "fault: the master's disk is full for 15 s", 0, async master =>
        {
            await using (await PodFaults.FillDiskAsync(await Project.VolumeAsync(master)))
                await Task.Delay(s_fault);
        });
        await ThroughAsync(trial, "fault: the master's process is stopped for 15 s", trial.MayBeLost, async master =>
        {
            await using (await PodFaults.StopProcessAsync(await Project.UidAsync(master)))
                await Task.Delay(s_fault);
        });
        await ThroughAsync(trial, "fault: all agents are killed", 0, async _ =>
        {
            // The proxies of a Sentinel set have none.
            var withAgents = trial.Ways is [_] ? "" : "app.kubernetes.io/component!=proxy";
            foreach (var pod in await Project.PodsAsync(withAgents))
                Process.GetProcessById(PodFaults.FindProcess(pod.Uid, "dotnet")).Kill();
        });

        async Task UpAsync(int memory)
        {
            Project.WriteDeployment(Name, trial.Deployment(memory));
            (await Project.UpAsync()).Succeeded();
        }
    }

    private async Task ThroughAsync(Trial trial, string what, int mayBeLost, Func<string, Task> happens)
    {
        var applications = new List<ClientApp>();
        try
        {
            foreach (var way in trial.Ways)
            {
                applications.Add(await ClientApp.InsideAsync(Project, way, s_pause));
                applications.Add(await ClientApp.IoredisAsync(Project, way));
            }

            await Task.WhenAll(applications.Select(application => application.GoesOnAsync()));
            await happens(await trial.MasterAsync());
            var ended = Stopwatch.GetTimestamp();
            await Task.WhenAll(applications.Select(application => application.GoesOnAsync()));
            await Poll.UntilAsync(
                async () => (await Project.PodsAsync()).All(pod => pod.Ready), Poll.Healing, () => "ready pods");
            var recovery = Stopwatch.GetElapsedTime(ended);

            var reports = await Task.WhenAll(applications.Select(application => application.StopAsync()));
            var lost = reports.SelectMany(report => report.Lost!).ToList();
            Assert.True(lost.Count <= mayBeLost, $"{lost.Count} lost: {string.Join("; ", lost.Take(5))}");
            Console.WriteLine(
                $"{trial.Name}, {what}: {lost.Count} of {reports.Sum(report => report.Writes)} writes lost; "
                + "longest wait "
                + string.Join(", ", reports.Select(report => $"{report.SlowestMs / 1000.0:0.0} s"))
                + $"; whole after {recovery.TotalSeconds:0} s");
        }
        finally
        {
            foreach (var application in applications)
                await application.DisposeAsync();
        }
    }

    /// <summary>A deployment with the names of its connection strings, and its text for an amount of memory.</summary>
    private sealed record Trial(
        string Name, string[] Ways, Func<Task<string>> MasterAsync, int MayBeLost, Func<int, string> Deployment);
}

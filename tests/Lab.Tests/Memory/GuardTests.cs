using RedisInfra.Redis.Info;
using Xunit.Abstractions;
using static Lab.Tests.Memory.StressedServer;

namespace Lab.Tests.Memory;

/// <summary>
/// A full master and its replica with real limits, under a writer at full speed. No process is killed, and nothing
/// fails over. Each save and sync ends while the writer goes on, except on Valkey 9.1, which the guard doesn't pause.
/// </summary>
public sealed class GuardTests(ITestOutputHelper output)
{
    private const string Name = "full";

    /// <summary>
    /// The test needs two full syncs. The writer can outrun the replica once more, and a large server may need two
    /// attempts for each sync.
    /// </summary>
    private const int MaxFullSyncs = 6;

    /// <summary>A save takes at least this long, so that a writer could change every key meanwhile.</summary>
    private static readonly TimeSpan s_saveTime = TimeSpan.FromSeconds(10);

    public static IEnumerable<object[]> Cases =>
        from memory in new[] { "384Mi", "512Mi", "4Gi" }
        from engine in new[] { "redis", "valkey" }
        from persistence in Persistence.Keys
        select new object[] { memory, engine, persistence };

    /// <summary>With the default share, the guard has little to do.</summary>
    [LabFact]
    public Task Servers_WithARaisedShare_AreNeverKilled() => RunAsync("512Mi", "redis", "aof", percent: 65);

    [LabTheory(Timeout = 45 * 60 * 1000)]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Cases))]
    public Task Servers_OfEachSize_AreNeverKilled(string memory, string engine, string persistence) =>
        RunAsync(memory, engine, persistence);

    private async Task RunAsync(string memory, string engine, string persistence, int? percent = null)
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(Name, $$"""
            topology: sentinel
            engine: {{engine}}
            replicas: 1
            monitoring: {}
            metricsClients: [ { cidr: 0.0.0.0/0 } ]
            maxMemoryPolicy: allkeys-lru
            persistence: {{Persistence[persistence]}}
            # The values are random, so compressing them would only take the writer's CPU.
            config: { rdbcompression: "no" }
            storage: { claims: { size: 32Gi } }
            resources: { memory: {{memory}} }
            sentinelResources: { cpu: 10m, memory: 48Mi }
            proxy: { resources: { cpu: 10m, memory: 64Mi } }
            """);
        if (percent is not null)
            project.Set($"{Name}.maxMemoryPercent", $"{percent}");
        (await project.UpAsync()).Succeeded();
        var hasAof = persistence is "both" or "aof";
        await project.ReportOnFailureAsync(() => StressAsync(project, hasAof, isPaused: engine == "redis"));
        if (percent is not null)
            (await project.RunAsync("status")).Says("RI4956");
    }

    private async Task StressAsync(CliProject project, bool hasAof, bool isPaused)
    {
        var set = new LiveSet(project, Name);
        var masterPod = await set.MasterAsync();
        var replicaPod = masterPod == $"{Name}-0" ? $"{Name}-1" : $"{Name}-0";
        await using var master = await ConnectAsync(project, Name, masterPod);
        await using var replica = await ConnectAsync(project, Name, replicaPod);

        await StepAsync("fill", master.WriteAsync(Small));
        await StepAsync("save", WriteDuringAsync(Small, SaveAsync(master, isRewrite: false)));
        await StepAsync("replica's save", WriteDuringAsync(Small, SaveAsync(replica, isRewrite: false)));
        if (hasAof)
        {
            var rewrites = Task.WhenAll(SaveAsync(master, isRewrite: true), SaveAsync(replica, isRewrite: true));
            await StepAsync("rewrites", WriteDuringAsync(Small, rewrites));
        }

        await StepAsync("larger values", master.WriteAsync(Large));
        // The new pod loads files with that history, and the writes meanwhile exceed the master's backlog.
        await StepAsync("full sync", WriteDuringAsync(Large, ReplaceReplicaAsync()));
        await StepAsync("stalled clients", master.StallClientsAsync());

        Assert.Equal(masterPod, await set.MasterAsync());
        if (isPaused)
            Assert.InRange((await master.InfoAsync()).Number("sync_full"), 2, MaxFullSyncs);

        async Task WriteDuringAsync(int bytes, Task work)
        {
            await master.WriteAsync(bytes, until: isPaused ? work : Task.WhenAny(work, Task.Delay(4 * s_saveTime)));
            await work;
        }

        async Task ReplaceReplicaAsync()
        {
            var syncs = (await master.InfoAsync()).Number("sync_full");
            await project.DeletePodsAsync(replica.Pod);
            await master.UntilAsync(info => info.Number("sync_full") > syncs, "a full sync begins");
            await project.WaitUntilReadyAsync(Patience, replica.Pod);
        }

        async Task StepAsync(string step, Task stress)
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            await stress;
            var seconds = TimeProvider.System.GetElapsedTime(startedAt).TotalSeconds;
            output.WriteLine(
                $"{step}: {seconds:0} s, longest wait so far {master.LongestWait.TotalSeconds:0.0} s; "
                + $"full syncs {(await master.InfoAsync()).Number("sync_full")}, "
                + string.Join(", ", await master.GuardMetricsAsync()));
            await master.AssertNeverKilledAsync();
            await replica.AssertNeverKilledAsync();
        }
    }

    /// <summary>Starts a slow save, and waits until the server has finished a save of that kind.</summary>
    private static async Task SaveAsync(StressedServer server, bool isRewrite)
    {
        var keys = (await server.InfoAsync()).KeyCount;
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", $"{DelayFor(keys)}");
        long before;
        var attempts = 0;
        do
        {
            Assert.True(++attempts <= MaxFullSyncs, $"full syncs keep cancelling the save of {server.Pod}");

            // A replica that has fallen behind cancels its save for a full sync.
            await server.UntilAsync(info => !IsCutOff(info), "the replica has its link");
            await Poll.UntilAsync(StartAsync, Patience, () => $"{server.Pod} starts to save");
            before = Outcome(await server.InfoAsync());
            await server.UntilAsync(info => Outcome(info) != before || IsCutOff(info), "the save ends");
        }
        while (Outcome(await server.InfoAsync()) == before);
        await server.AskAsync("CONFIG", "SET", "rdb-key-save-delay", "0");

        static bool IsCutOff(InfoText info) => info.Text("master_link_status") == "down";

        // A save that was given up changes neither of these fields.
        long Outcome(InfoText info) => info.Number(isRewrite ? "aof_base_size" : "rdb_last_save_time");

        async Task<bool> StartAsync() =>
            (await server.AskAsync(isRewrite ? ["BGREWRITEAOF"] : ["BGSAVE", "SCHEDULE"])).StartsWith("Background");
    }

    /// <summary>
    /// The microseconds for each key. The kernel sleeps at least 50, so a large server takes longer to save, and the
    /// writer has the time to fill its larger room.
    /// </summary>
    private static long DelayFor(long keys) =>
        Math.Clamp((long)s_saveTime.TotalMicroseconds / Math.Max(keys, 1), 1, 1000);
}

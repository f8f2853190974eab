using static System.FormattableString;

namespace Lab.Tests.Memory;

/// <summary>
/// <c>redisinfra bench serving</c>: what the clients of a full server see while it forks. Only an OOM kill, or an
/// operation that doesn't end, fails the run. Everything else goes into the tables.
/// </summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ServingBench : ProjectFixture
{
    private const int Rate = 5000;
    private const int TimeoutMs = 90 * 60 * 1000;
    private const string Cache = "maxMemoryPolicy: allkeys-lru, storage: { claims: { size: 32Gi } }";

    private static readonly string[] s_operations = ["rest", "AOF rewrite", "full sync", "backup"];
    private static readonly int[] s_rates = [20_000, 10_000, 7500, Rate, 4000, 3000, 2000, 1500, 1000, 500, 250];

    /// <summary>The plain server has the same maxmemory, but no guard, and a limit that it can't reach.</summary>
    [LabTheory(Timeout = TimeoutMs)]
    [InlineData("sentinel-redis-512")]
    [InlineData("sentinel-valkey-512")]
    [InlineData("twemproxy-redis-512")]
    [InlineData("sentinel-redis-4096")]
    public async Task Operations_OnAFullServer_EndWithoutAKill(string run)
    {
        var (topology, engine, memory) = (run.Split('-')[0], run.Split('-')[1], int.Parse(run.Split('-')[2]));
        // The harness blocks threads of the pool, and a reply that waits for a new thread would count as a stall.
        ThreadPool.SetMinThreads(64, 64);
        await Project.CreateClaimAsync("backups");
        Project.WriteDeployments(
            ("full", Lines(topology, engine, $"resources: {{ memory: {memory}Mi }}")),
            ("plain", Lines(topology, engine, $"resources: {{ memory: {memory * 2}Mi }}, memoryGuard: false")));
        (await Project.UpAsync()).Succeeded();
        var full = await FullDeployment.ConnectAsync(Project, "full");
        var plain = await FullDeployment.ConnectAsync(Project, "plain");
        await plain.Master.AskAsync("CONFIG", "SET", "maxmemory", $"{full.Master.MaxMemory}");
        await full.FillAsync();
        await plain.FillAsync();

        var table = new PageTable(
            $"serving: {run}", "path", "writes a second", "operation", "errors", "slowed", "one connection",
            "plain server", "fifty connections", "plain server", "CPU, and plain");
        var proxy = topology == "twemproxy" ? "twemproxy" : "HAProxy";
        string[] paths = topology == "twemproxy" ? [proxy] : memory > 512 ? ["direct"] : ["direct", proxy];
        foreach (var (path, rate) in paths.Select(path => (path, Rate)).Append((paths[0], 4 * Rate)))
        {
            foreach (var operation in s_operations)
            {
                var ours = await full.MeasureAsync(await AddressAsync(full, "full", path), rate, operation);
                var other = await plain.MeasureAsync(await AddressAsync(plain, "plain", path), rate, operation);
                await table.AddAsync(
                    path, Invariant($"{rate:N0}"), Invariant($"{operation}, {ours.Took.TotalSeconds:0} s"),
                    $"{ours.Errors}", Invariant($"{ours.SlowedSeconds:0.#} s"), $"{ours.Shared}", $"{other.Shared}",
                    $"{ours.Fifty}", $"{other.Fifty}",
                    Invariant($"{ours.CpuMicroseconds:0}, {other.CpuMicroseconds:0} µs"));
            }
        }
    }

    /// <summary>Finds the highest rate at which two AOF rewrites of a server with 512Mi slow nobody.</summary>
    [LabTheory(Timeout = TimeoutMs)]
    [InlineData("shares-redis", "")]
    [InlineData("shares-redis-250m", ", cpuLimit: 250m")]
    public async Task Shares_InStepsOfFivePercent_EachSustainARate(string run, string cpuLimit)
    {
        Project.WriteDeployment(
            "full",
            $"{{ topology: standalone, {Cache}, networkPolicy: false, "
                + $"resources: {{ memory: 512Mi{cpuLimit} }} }}");
        var table = new PageTable($"serving: {run}", "share", "writes a second", "the rewrite takes");
        FullDeployment? full = null;
        var rates = new Queue<int>(s_rates.SkipWhile(rate => cpuLimit != "" && rate > Rate));
        // With little CPU, each rewrite takes half a minute, so only the default share is measured.
        var highest = cpuLimit == "" ? 75 : 45;
        for (var percent = 45; percent <= highest; percent += 5)
        {
            Project.Set("full.maxMemoryPercent", $"{percent}");
            (await Project.UpAsync()).Succeeded();
            full ??= await FullDeployment.ConnectAsync(Project, "full");
            await full.FillAsync();
            Serving? sustained = null;
            while (rates.Count > 0 && (sustained = await TryAsync(full, rates.Peek())) is null)
                rates.Dequeue();
            if (sustained is not null)
            {
                await table.AddAsync(
                    $"{percent} %", Invariant($"{rates.Peek():N0}"), Invariant($"{sustained.Took.TotalSeconds:0.0} s"));
            }
        }

        static async Task<Serving?> TryAsync(FullDeployment full, int rate)
        {
            var first = await full.MeasureAsync(full.Master.Address, rate, "AOF rewrite");
            if (first.SlowedSeconds > 0)
                return null;
            var second = await full.MeasureAsync(full.Master.Address, rate, "AOF rewrite");
            return second.SlowedSeconds > 0 ? null : second;
        }
    }

    internal static string Lines(string topology, string engine, string memory)
    {
        var replicas = topology == "sentinel" ? "replicas" : "replicasPerShard";
        var servers = $"{replicas}: 1, {Cache}, {memory}";
        var pools = $"pools: {{ main: {{ shards: 1, port: {StressedServer.Port}, {servers} }} }}";
        var shape = topology == "twemproxy" ? pools : servers;
        var backups = $"backups: {{ to: {{ claim: {{ name: backups }} }}, schedule: {BackupLab.InTwelveHours} }}";
        return $"{{ topology: {topology}, engine: {engine}, networkPolicy: false, {backups}, {shape} }}";
    }

    private async Task<string> AddressAsync(FullDeployment deployment, string name, string path) =>
        path == "direct" ? deployment.Master.Address : await Project.AddressAsync(name);
}

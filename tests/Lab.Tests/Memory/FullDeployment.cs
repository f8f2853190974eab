using System.Diagnostics;
using System.Globalization;
using RedisInfra.Contract.Memory;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Memory;

/// <summary>A deployment of one shard that is full of small values, and the operations that make it fork.</summary>
/// <param name="project">The project that has deployed it.</param>
/// <param name="name">Its name.</param>
/// <param name="servers">The master, and then its replica if it has one.</param>
internal sealed class FullDeployment(CliProject project, string name, StressedServer[] servers)
{
    private const int Batch = 2000;

    private static readonly TimeSpan s_restTime = TimeSpan.FromSeconds(6);

    private int _keys;

    public StressedServer Master => servers[0];

    public static async Task<FullDeployment> ConnectAsync(CliProject project, string name)
    {
        List<StressedServer> servers = [];
        foreach (var pod in await project.NodePodsAsync())
        {
            if (pod.Component != "node" || !pod.Name.StartsWith($"{name}-", StringComparison.Ordinal))
                continue;
            var server = project.Own(await StressedServer.ConnectAsync(project, name, pod.Name));
            servers.Insert((await server.InfoAsync()).Text("role") == "master" ? 0 : servers.Count, server);
        }

        return new(project, name, [.. servers]);
    }

    /// <summary>Adds keys until the first is evicted, and rewrites the AOFs so that no rewrite is due soon.</summary>
    public async Task FillAsync()
    {
        await using var writer = new ProxyClient(Master.Address, StressedServer.Port, Master.Password)
        {
            Timeout = StressedServer.Patience,
        };
        var evicted = (await Master.InfoAsync()).Number("evicted_keys");
        for (; (await Master.InfoAsync()).Number("evicted_keys") == evicted; _keys += Batch)
        {
            await writer.SendAsync([.. Enumerable.Range(_keys, Batch).Select(
                key => RespCommand.Create("SET", FixedRateClient.KeyOf(key), FixedRateClient.ValueOf(key)))]);
            // Without this, the replica would fall behind, and need one full sync after another.
            await writer.SaysAsync("WAIT", $"{servers.Length - 1}", "0");
        }

        await SettleAsync();
        await Task.WhenAll(servers.Select(RewriteAsync));
    }

    /// <summary>Measures what clients see during an operation. Half of the requests share one connection.</summary>
    /// <param name="address">The address of the master or of a proxy.</param>
    /// <param name="writesPerSecond">The writes of all clients together.</param>
    /// <param name="operation">"rest", "AOF rewrite", "full sync" or "backup".</param>
    public async Task<Serving> MeasureAsync(string address, int writesPerSecond, string operation)
    {
        await SettleAsync();
        var client = new FixedRateClient(address, StressedServer.Port, Master.Password, _keys);
        var (cpuBefore, slowedBefore) = (await CpuSecondsAsync(), await SlowedSecondsAsync());
        using var end = new CancellationTokenSource();
        var running = Task.WhenAll(
            client.RunAsync(1, writesPerSecond / 2, end.Token), client.RunAsync(50, writesPerSecond / 2, end.Token));
        var startedAt = Stopwatch.GetTimestamp();
        try
        {
            await RunAsync(operation);
        }
        finally
        {
            await end.CancelAsync();
        }

        var took = Stopwatch.GetElapsedTime(startedAt);
        var waits = await running;
        foreach (var server in servers)
            await server.AssertNeverKilledAsync();
        var cpu = (await CpuSecondsAsync() - cpuBefore) / waits.Sum(some => some.Sorted.Length);
        return new(waits[0], waits[1], took, cpu * 1e6, await SlowedSecondsAsync() - slowedBefore);
    }

    private Task RunAsync(string operation) => operation switch
    {
        "AOF rewrite" => RewriteAsync(Master),
        "full sync" => SyncAsync(),
        "backup" => BackUpAsync(),
        _ => Task.Delay(s_restTime),
    };

    private static async Task RewriteAsync(StressedServer server)
    {
        var before = (await server.InfoAsync()).Number("aof_base_size");
        await server.AskAsync("BGREWRITEAOF");
        await server.UntilAsync(info => StressedServer.IsIdle(info) && HasRewritten(info), "the rewrite ends");

        // Only the sizes tell a finished rewrite from one that the guard has given up.
        bool HasRewritten(InfoText info) => info.Number("aof_base_size") is var size
            && (size != before || size == info.Number("aof_current_size"));
    }

    /// <summary>A replica that restarts with an AOF doesn't know its offset any more.</summary>
    private async Task SyncAsync()
    {
        var syncs = (await Master.InfoAsync()).Number("sync_full");
        await project.DeletePodsAsync(servers[1].Pod);
        await Master.UntilAsync(info => info.Number("sync_full") > syncs && HasReplica(info), "the full sync ends");
        await project.WaitUntilReadyAsync(StressedServer.Patience, servers[1].Pod);
        servers[1] = project.Own(await StressedServer.ConnectAsync(project, name, servers[1].Pod));
    }

    private async Task BackUpAsync()
    {
        var job = $"{name}-{Guid.NewGuid():N}"[..20];
        var schedule = (await project.KubectlAsync("get", "cronjob", "-o", "jsonpath={.items[*].metadata.name}"))
            .Split(' ').Single(found => found.StartsWith(name, StringComparison.Ordinal) && found.EndsWith("-backup"));
        await project.KubectlAsync("create", "job", job, $"--from=cronjob/{schedule}");
        await Poll.UntilAsync(
            async () => (await project.GetAsync("Job", job, "batch/v1"))!["status"]!["succeeded"] is not null,
            StressedServer.Patience, () => "the backup ends");
    }

    private async Task SettleAsync()
    {
        if (servers.Length > 1)
            await Master.UntilAsync(HasReplica, "the replica has the keys");
        foreach (var server in servers)
            await server.UntilAsync(StressedServer.IsIdle, "no save runs");

        // All volumes share one disk, so the files of the last operation would delay the AOF of the next.
        using var sync = Process.Start("sync");
        await sync.WaitForExitAsync();
    }

    private static bool HasReplica(InfoText info) => info.Replicas.Any(replica =>
        replica.Text("state") == "online" && info.Number("master_repl_offset") - replica.Number("offset") < 8 << 20);

    /// <summary>The CPU time of the master without its children, and of all proxies on the lab.</summary>
    private async Task<double> CpuSecondsAsync()
    {
        var info = await Master.InfoAsync();
        var proxies = Process.GetProcessesByName("haproxy").Concat(Process.GetProcessesByName("nutcracker"));
        return Seconds(info.Text("used_cpu_sys")) + Seconds(info.Text("used_cpu_user"))
            + proxies.Sum(proxy => proxy.TotalProcessorTime.TotalSeconds);
    }

    private async Task<double> SlowedSecondsAsync() =>
        Seconds((await Master.GuardMetricsAsync()).GetValueOrDefault(GuardMetrics.SlowedSeconds, "0"));

    private static double Seconds(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}

/// <param name="Shared">The waits on the one shared connection.</param>
/// <param name="Fifty">The waits on the fifty connections.</param>
/// <param name="Took">The duration of the operation.</param>
/// <param name="CpuMicroseconds">The CPU time of the master and the proxies for each request.</param>
/// <param name="SlowedSeconds">The time for which the memory guard has slowed writers.</param>
internal sealed record Serving(Waits Shared, Waits Fifty, TimeSpan Took, double CpuMicroseconds, double SlowedSeconds)
{
    public int Errors => Shared.Errors + Fifty.Errors;
}

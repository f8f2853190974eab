using System.Diagnostics;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Bench.Twemproxy;

/// <summary>
/// Forms a large pool on new servers, previews its growth and grows it, with the calls that <c>up</c> makes.
/// </summary>
internal sealed class PoolBench(RingBenchOptions options, LoopbackServers servers, BenchProxies proxies, int shards)
{
    private const string Where = "pool \"bench\"";
    private static readonly TimeSpan s_warmUp = TimeSpan.FromSeconds(2);
    private readonly RingBenchKeys _keys = new(options.Keys, options.ValueBytes);
    private readonly RingPool _small = Numbered(proxies.Pool(shards));
    private readonly RingPool _large = Numbered(proxies.Pool(servers.Members.Count));

    /// <summary>Measures on new servers, which are ended afterwards, whatever happens.</summary>
    public static async Task<IReadOnlyList<PoolBenchRow>> RunAsync(
        RingBenchOptions options, int shards, int added, Action<string> writeLine, CancellationToken cancellationToken)
    {
        List<PoolBenchRow> rows = [];
        if (options.WithoutLoad)
            await OnNewServersAsync(bench => bench.FormAndGrowAsync(hasClients: false, cancellationToken));
        if (options.WithLoad)
            await OnNewServersAsync(bench => bench.FormAndGrowAsync(hasClients: true, cancellationToken));
        // The peer comes last, so that its memory isn't part of our peak.
        await OnNewServersAsync(bench => bench.GrowWithMigrateAsync(cancellationToken));
        return rows;

        async Task OnNewServersAsync(Func<PoolBench, Task<PoolBenchRow[]>> measure)
        {
            await using var servers = await LoopbackServers.StartSinglesAsync(
                options.Build, shards + added, cancellationToken);
            await using var proxies = new BenchProxies(servers);
            foreach (var row in await measure(new PoolBench(options, servers, proxies, shards)))
            {
                writeLine($"{row}");
                rows.Add(row);
            }
        }
    }

    /// <summary>Names that don't depend on the ports, so that the same keys move in each run.</summary>
    private static RingPool Numbered(RingPool pool) =>
        pool with { Servers = [.. pool.Servers.Select((server, i) => server with { Name = $"shard-{i}" })] };

    private static ClusterConnections Connect() => new(new DirectConnector(), new ClusterAccess());

    private async Task<PoolBenchRow[]> FormAndGrowAsync(bool hasClients, CancellationToken cancellationToken)
    {
        var form = await MeasureAsync("form", FormAsync, cancellationToken);
        await FillAsync(cancellationToken);
        var preview = await MeasureAsync("preview", PreviewAsync, cancellationToken);

        PoolBenchRow grow;
        await using (var clients = new RingBenchClients(proxies, _keys, options.LoadPerSecond))
        {
            if (hasClients)
            {
                clients.Start();
                await Task.Delay(s_warmUp, cancellationToken);
                clients.Lap();
            }

            grow = await MeasureAsync(hasClients ? "grow, with clients" : "grow", GrowAsync, cancellationToken);
            grow = grow with { Clients = hasClients ? clients.Lap() : null };
        }

        return [form, preview, await VerifyAsync(grow, cancellationToken)];
    }

    private async Task<PoolBenchRow[]> GrowWithMigrateAsync(CancellationToken cancellationToken)
    {
        await FillAsync(cancellationToken);
        var grow = await MeasureAsync(PoolBenchRow.Peer, MigrateAsync, cancellationToken);
        await proxies.StartNewAsync(cancellationToken);
        return [await VerifyAsync(grow with { PeakBytes = null }, cancellationToken)];
    }

    /// <summary>Writes the keys, serves the small ring, and starts the proxy of the large ring.</summary>
    private async Task FillAsync(CancellationToken cancellationToken)
    {
        await using var nodes = Connect();
        await _keys.LoadAsync(nodes, new KeyRing(_small), cancellationToken);
        await proxies.ServeAsync(_small, cancellationToken);
        await proxies.PrepareAsync(_large, cancellationToken);
    }

    private async Task<PoolBenchRow> FormAsync(
        ClusterConnections nodes, PoolBenchRow row, CancellationToken cancellationToken)
    {
        var switchover = new RingSwitchover(nodes, nodes.Connector, Where, _small);
        var view = await switchover.LookAsync(_small.Servers, assumed: null, cancellationToken);
        await switchover.RunAsync(view, proxies, new RingMoveOptions(), cancellationToken);
        return row;
    }

    /// <summary>As in a real preview, the new shards aren't asked, because they don't exist yet.</summary>
    private async Task<PoolBenchRow> PreviewAsync(
        ClusterConnections nodes, PoolBenchRow row, CancellationToken cancellationToken)
    {
        var switchover = new RingSwitchover(nodes, nodes.Connector, Where, _large);
        var view = await switchover.LookAsync(_small.Servers, _small, cancellationToken);
        var move = view.Steps.OfType<RingChangeStep.Move>().Single();
        var timing = new RingMoveTiming(IsAfterRollout: false, DeclaredMaxMemory: 0);
        var verdict = await new RingChangeCheck(nodes, Where, view).CheckAsync(
            move, RingMoveMode.Exact, timing, cancellationToken);
        return row with { Plan = RingPlanText.Lines(verdict.Plan) };
    }

    private async Task<PoolBenchRow> GrowAsync(
        ClusterConnections nodes, PoolBenchRow row, CancellationToken cancellationToken)
    {
        var switchover = new RingSwitchover(nodes, nodes.Connector, Where, _large);
        var view = await switchover.LookAsync(_large.Servers, _small, cancellationToken);
        var outcome = (await switchover.RunAsync(view, proxies, new RingMoveOptions(), cancellationToken)).Single();
        return row with { MovedKeys = outcome.Keys, CopyTime = outcome.CopyTime, Pause = outcome.Pause };
    }

    private async Task<PoolBenchRow> MigrateAsync(
        ClusterConnections nodes, PoolBenchRow row, CancellationToken cancellationToken) => row with
        {
            MovedKeys = await PlainMigrate.RunAsync(nodes, RingChange.Between(_small, _large), cancellationToken),
        };

    /// <summary>Reads every key through the new proxy, and searches every server for keys of other servers.</summary>
    private async Task<PoolBenchRow> VerifyAsync(PoolBenchRow row, CancellationToken cancellationToken)
    {
        await using var nodes = Connect();
        var reports = await new RingKeyCheck(nodes, RingChange.Between(_small, _large)).RunAsync(cancellationToken);
        return row with
        {
            Misplaced = reports.Sum(report => report.MisplacedKeys),
            Wrong = await _keys.CountWrongAsync(proxies.ConnectAsync, cancellationToken),
        };
    }

    /// <summary>Runs a step with new connections, as each resource of <c>up</c> does.</summary>
    private async Task<PoolBenchRow> MeasureAsync(
        string step, Func<ClusterConnections, PoolBenchRow, CancellationToken, Task<PoolBenchRow>> work,
        CancellationToken cancellationToken)
    {
        await using var observer = Connect();
        await using var nodes = Connect();
        var before = await CountConnectionsAsync(observer, cancellationToken);
        var began = Stopwatch.GetTimestamp();
        var row = await work(nodes, new PoolBenchRow(step), cancellationToken);
        var elapsed = Stopwatch.GetElapsedTime(began);
        using var process = Process.GetCurrentProcess();
        return row with
        {
            Elapsed = elapsed,
            PeakBytes = process.PeakWorkingSet64,
            Connections = await CountConnectionsAsync(observer, cancellationToken) - before,
        };
    }

    private async Task<long> CountConnectionsAsync(ClusterConnections observer, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(servers.Members.Select(
            member => observer.ExecuteAsync(member, [RespCommand.Create("INFO", "stats")], cancellationToken)));
        return answers.Sum(replies => InfoText.Parse(replies[0].Text).Number("total_connections_received"));
    }
}

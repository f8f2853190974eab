using System.Collections.Concurrent;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// One attempt to get a snapshot of every shard from the same moment: see <see cref="ConsistentSnapshotPlanner"/>.
/// </summary>
internal sealed class SnapshotAttempt(BackupSettings settings, Func<BackupServer, RespConnectionOptions> optionsOf)
    : IAsyncDisposable
{
    /// <summary>Enough for the fields at the start of a snapshot.</summary>
    private const int HeadBytes = 1024;

    private static readonly TimeSpan s_catchUpWithoutPause = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<BackupServer, BackupConnection> _servers = [];
    private readonly ConcurrentBag<IAsyncDisposable> _disposables = [];

    /// <summary>
    /// Reads all servers. If the plan has obstacles, the errors of unreachable servers are appended to the obstacles.
    /// </summary>
    public async Task<ConsistentSnapshotPlan> PlanAsync()
    {
        ConcurrentBag<string> failures = [];
        var readings = await Task.WhenAll(settings.Servers.Select(async server =>
        {
            try
            {
                var connection = await RespConnection.ConnectAsync(optionsOf(server));
                _servers[server] = DisposeLater(new BackupConnection(connection, server, settings.Topology));
                return await _servers[server].ReadAsync();
            }
            catch (Exception exception)
                when (Supervisor.IsExpected(exception) || exception is OperationCanceledException)
            {
                failures.Add(exception.Message);
                return null;
            }
        }));
        var plan = ConsistentSnapshotPlanner.Plan(settings, [.. readings.OfType<ServerReading>()]);
        if (plan.Obstacles is [])
            return plan;
        return plan with { Obstacles = [.. plan.Obstacles, .. failures.Distinct().Order(StringComparer.Ordinal)] };
    }

    /// <summary>Writes the snapshots into the folder.</summary>
    /// <param name="planned">The shards.</param>
    /// <param name="pause">For how long the masters pause writes; null for no pause.</param>
    /// <param name="folder">The folder for the files.</param>
    /// <exception cref="IOException">A server fails, or the snapshots wouldn't be from one moment.</exception>
    public async Task<BackupManifest> TakeAsync(IReadOnlyList<SnapshotShard> planned, TimeSpan? pause, string folder)
    {
        var space = new ScratchSpace(settings);
        var streams = await Task.WhenAll(planned.Select(shard => OpenStreamAsync(shard.Source)));
        var files = planned.Select((_, index) => DisposeLater(File.Create($"{folder}/shard-{index}.rdb"))).ToList();

        await RefuseMovingSlotsAsync(planned);
        var catchUpLimit = pause ?? s_catchUpWithoutPause;
        var catchUp = new Wait("the replicas to catch up", catchUpLimit, catchUpLimit / 100, TimeProvider.System);
        var time = TimeProvider.System.GetUtcNow();
        var masters = pause is null
            ? [await ReadAgainAsync(planned.Single().Master)]
            : await PauseAsync(planned, pause.Value);
        var shards = await Task.WhenAll(planned.Select(
            (shard, i) => CatchUpAsync(shard with { Master = masters[i], IsPaused = pause is not null })));
        await Task.WhenAll(shards.Select((shard, i) => BeginAsync(shard, streams[i], files[i], space)));

        // The checksums of large files take minutes, so they wait: a server drops a snapshot that isn't being read.
        await Task.WhenAll(streams.Select((stream, i) => stream.CopyAsync(files[i], space)));
        var described = await Task.WhenAll(shards.Select((shard, i) => Task.Run(() => Verify(shard, files[i]))));
        return new(
            time, settings.Deployment, settings.Topology, settings.Image,
            settings.IsEncrypted, described)
        {
            Ring = ConsistentSnapshotPlanner.RingOf(masters) is { } ring ? RingFenceText.Lines(ring) : null,
            ClusterIdentity = settings.ClusterIdentity,
            KeyFingerprint = settings.KeyFingerprint,
        };

        async Task<SnapshotShard> CatchUpAsync(SnapshotShard shard)
        {
            do
            {
                shard = shard with { Source = await ReadAgainAsync(shard.Source) };
                if (ConsistentSnapshotPlanner.HasCaughtUp(shard))
                    return shard;
            }
            while (await catchUp.TryPauseAsync(CancellationToken.None));

            throw new IOException($"{shard.Source.Server} didn't catch up with its master in time");
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var disposable in _disposables)
            await disposable.DisposeAsync();
    }

    private static BackupFile Verify(SnapshotShard shard, FileStream file)
    {
        file.Flush();
        if (!SnapshotFormat.IsIntact(file))
            throw new IOException($"the snapshot of {shard.Source.Server} has a wrong checksum");
        return shard.Describe(Path.GetFileName(file.Name), file);
    }

    /// <returns>Readings of the masters from a moment without writes.</returns>
    private async Task<ServerReading[]> PauseAsync(IEnumerable<SnapshotShard> planned, TimeSpan pause)
    {
        var first = await Task.WhenAll(planned.Select(shard => _servers[shard.Master.Server].PauseAndReadAsync(pause)));
        var masters = await Task.WhenAll(first.Select(ReadAgainAsync));
        if (ConsistentSnapshotPlanner.Check(settings, first, masters) is [_, ..] obstacles)
            throw new IOException(Amounts.Clauses(obstacles));
        return masters;
    }

    /// <summary>
    /// A migration may have begun since the plan, and a pause at the end of an atomic migration crashes its source: see
    /// docs/adr/0028-backups.md.
    /// </summary>
    private async Task RefuseMovingSlotsAsync(IEnumerable<SnapshotShard> planned)
    {
        var masters = await Task.WhenAll(planned.Select(shard => ReadAgainAsync(shard.Master)));
        if (masters.FirstOrDefault(master => master.AreSlotsMoving) is { } moving)
            throw new IOException($"slots move from or to {moving.Server}");
    }

    private async Task<SnapshotStream> OpenStreamAsync(ServerReading source) =>
        DisposeLater(await SnapshotStream.OpenAsync(optionsOf(source.Server), source));

    private async Task BeginAsync(SnapshotShard shard, SnapshotStream stream, FileStream file, ScratchSpace space)
    {
        await stream.BeginAsync();
        var after = await ReadAgainAsync(shard.Master);
        await stream.CopyAsync(file, space, atLeast: HeadBytes);
        var head = SnapshotHead.Read(file);
        if (head.ImportsSlots)
            throw new IOException($"slots move to {shard.Master.Server}");
        if (!shard.IsPaused && !ConsistentSnapshotPlanner.HasEarlierWrites(shard.Master, head, after))
            throw new IOException($"the snapshot of {shard.Source.Server} may lack writes of {shard.Master.Server}");
        if (shard.IsPaused && !ConsistentSnapshotPlanner.IsOfCut(shard.Master, head, after))
        {
            throw new IOException(
                $"the snapshot of {shard.Source.Server} began after the pause (repl-diskless-sync-delay must be 0)");
        }
    }

    private Task<ServerReading> ReadAgainAsync(ServerReading earlier) => _servers[earlier.Server].ReadAsync();

    private T DisposeLater<T>(T disposable) where T : IAsyncDisposable
    {
        _disposables.Add(disposable);
        return disposable;
    }
}

using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The masters that get the restored keys, as one attempt has found them.</summary>
internal sealed class RestoreTarget(BackupSettings settings, Func<BackupServer, RespConnectionOptions> optionsOf)
    : IAsyncDisposable
{
    /// <summary>A server may be busy with a large key, or with its disk.</summary>
    private static readonly TimeSpan s_commandTimeout = TimeSpan.FromMinutes(1);

    /// <summary>An agent looks at its server once a second.</summary>
    private static readonly TimeSpan s_headroomTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    private static readonly string[] s_flushCommands = ["flushall", "flushdb", "swapdb"];

    private readonly List<RespConnection> _connections = [];

    /// <summary>The masters of all shards, also outside of the restore's scope.</summary>
    public List<ServerReading> AllMasters { get; private set; } = [];

    /// <summary>The masters of the shards in the restore's scope. No other master gets a write.</summary>
    public List<(ServerReading Reading, KeyServer Server, KeyWriter Writer)> Masters { get; } = [];

    /// <summary>Gives the index of a key's master; the count of the masters for a key of another shard.</summary>
    public KeyRouter Route { get; private set; } = null!;

    /// <summary>The size in bytes up to which a server gets a key whole without a noticeable need for memory.</summary>
    public long MaxKeyBytes { get; } = ComputeMaxKeyBytes(settings.Restore!.MaxMemory);

    /// <summary>Whether a server knows HPEXPIREAT. Without arguments, that command changes nothing.</summary>
    public static async Task<bool> SupportsFieldExpiryAsync(KeyServer server)
    {
        var replies = await server.SendAsync([RespCommand.Create("HPEXPIREAT")], default);
        return !replies[0].Text.Contains("unknown command");
    }

    public async Task ConnectAsync()
    {
        AllMasters = await ReadMastersAsync();
        var masters = AllMasters.FindAll(IsFilled);
        Route = KeyRouters.Create(AllMasters, masters, settings.Restore!.Ring);
        foreach (var master in masters)
        {
            var connection = await RespConnection.ConnectAsync(
                optionsOf(master.Server) with { CommandTimeout = s_commandTimeout });
            _connections.Add(connection);
            var server = KeyServer.From(connection);

            // A large key may exceed maxmemory-clients. This exemption ends with the connection.
            await server.SendAsync([RespCommand.Create("CLIENT", "NO-EVICT", "ON")], default);
            var functions = await server.ExecuteAsync(RespCommand.Create("FUNCTION", "DUMP"), default);
            var writer = new KeyWriter(server, DumpFormat.Parse(functions.Bytes.Span), MaxKeyBytes);
            Masters.Add((master, writer.Shared, writer));
        }
    }

    /// <summary>Whether a file may have keys for these masters. Other files aren't even downloaded.</summary>
    /// <param name="ring">As <see cref="BackupManifest.Ring"/>.</param>
    public bool MayNeed(BackupFile file, string? ring) =>
        Masters.Count == AllMasters.Count
        || Masters.Exists(master => KeyRouters.MayRoute(file, ring, master.Reading, AllMasters));

    /// <summary>Sends a command to all masters at once. Errors are among the replies.</summary>
    public async Task<IEnumerable<RespValue>> SendAsync(RespCommand command)
    {
        var repliesByMaster = await Task.WhenAll(Masters.Select(master => master.Server.SendAsync([command], default)));
        return repliesByMaster.Select(replies => replies[0]);
    }

    /// <summary>Sends a command to all masters at once.</summary>
    public Task<RespValue[]> ExecuteAsync(RespCommand command) =>
        Task.WhenAll(Masters.Select(master => master.Server.ExecuteAsync(command, default)));

    /// <summary>How often each master has emptied a database since its start.</summary>
    public async Task<long[]> CountFlushesAsync()
    {
        var statistics = await Task.WhenAll(Masters.Select(master => master.Server.InfoAsync("commandstats", default)));
        return [.. statistics.Select(info => s_flushCommands.Sum(info.SuccessfulCalls))];
    }

    /// <summary>The readings of the masters with a new INFO.</summary>
    public async Task<List<ServerReading>> RereadAsync() =>
    [
        .. Masters.Zip(
            await ExecuteAsync(RespCommand.Create("INFO")),
            (master, info) => new ServerReading(master.Reading.Server, info.Text)
            {
                Node = master.Reading.Node,
                Restore = master.Reading.Restore,
            }),
    ];

    /// <summary>Deletes the keys in the scope that an earlier attempt has left unfinished.</summary>
    public async Task DeleteUnfinishedAsync()
    {
        foreach (var (reading, server, _) in Masters)
        {
            foreach (var database in reading.Info.Databases.Where(settings.Restore!.Scope.HasDatabase))
            {
                await server.ExecuteAsync(RespCommand.FromWords("SELECT", database), default);
                // An attempt writes the marker and its record before any key. Without both, a scan would find nothing.
                var hasRecord = RespCommand.Create("EXISTS", RestoreProgress.KeyOf(reading, database));
                if (reading.Restore == "" && (await server.ExecuteAsync(hasRecord, default)).Integer == 0)
                    continue;

                List<RespCommand> unlinks = [];
                await new KeyScan(server, $"{KeyRebuilder.Unfinished}*").EachAsync(
                    keys => unlinks.AddRange(keys.Select(key => RespCommand.FromWords("UNLINK", key))), default);
                await server.ExecuteAsync(unlinks, default);
            }
        }
    }

    /// <summary>
    /// Waits until the agents of the masters have seen the marker, and have given them the
    /// <see cref="RestoreHeadroom"/>. Most restores don't need the headroom, so a restore goes on without it.
    /// </summary>
    public async Task UntilHeadroomAsync()
    {
        var declared = settings.Restore!.MaxMemory;
        var wait = new Wait("the masters to raise maxmemory", s_headroomTimeout, s_pollInterval, TimeProvider.System);
        foreach (var master in Masters)
        {
            while (declared > 0 && (await master.Server.InfoAsync("memory", default)).Number("maxmemory") == declared)
            {
                if (!await wait.TryPauseAsync(CancellationToken.None))
                    return;
            }
        }
    }

    /// <summary>Waits for disks and replicas, and reads the masters again.</summary>
    /// <exception cref="IOException">The current masters are no longer the servers that got the keys.</exception>
    public async Task<List<ServerReading>> SettleAsync()
    {
        await Task.WhenAll(Masters.Select(master => UntilDurableAsync(master.Server, master.Reading.Server.Shard)));
        var current = (await ReadMastersAsync()).FindAll(IsFilled);
        var areSame = current.Select(Identity).SequenceEqual(Masters.Select(master => Identity(master.Reading)));
        if (!areSame)
            throw new IOException("a master has changed, or has other keys now");
        return current;

        static object Identity(ServerReading master) =>
            (master.Info.Text("run_id"), master.Node?.Slots, master.Fence?.Generation);
    }

    /// <summary>
    /// Deletes the marker, and waits for disks and replicas once more. A marker that came back after a crash would let
    /// the agent raise maxmemory again.
    /// </summary>
    public Task DeleteMarkerAsync() => Task.WhenAll(Masters.Select(async master =>
    {
        var reply = (await master.Server.SendAsync([ServerMarker.Restore.Delete], default))[0];
        // An application may have deleted the marker.
        if (reply.IsError && reply.Text != "ERR Library not found")
            throw new RedisErrorException($"FUNCTION DELETE at {master.Server.Name}", reply.Text);
        await UntilDurableAsync(master.Server, master.Reading.Server.Shard);
    }));

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
            await connection.DisposeAsync();
    }

    private static long ComputeMaxKeyBytes(long? maxMemory)
    {
        const long Min = 256 << 10;
        const long Max = 16 << 20;
        return maxMemory > 0 ? Math.Clamp(maxMemory.Value / 16, Min, Max) : Max;
    }

    private bool IsFilled(ServerReading master) => settings.Restore!.Scope.HasShard(settings, master.Server.Shard);

    private Task UntilDurableAsync(KeyServer master, string shard)
    {
        var replicas = settings.Servers.Count(server => server.Shard == shard) - 1;
        var wait = new DurabilityWait(
            master, replicas, TimeProvider.System,
            why => new IOException($"the keys at {master.Name} aren't safe: {why}"))
        {
            Report = message => JobPod.Log.Write("wait", message),
            HasSaveRules = settings.Restore!.HasSaveRules,
        };
        return wait.UntilAsync(default);
    }

    private async Task<List<ServerReading>> ReadMastersAsync()
    {
        await using var attempt = new SnapshotAttempt(settings, optionsOf);
        var plan = await attempt.PlanAsync();
        if (plan.Obstacles is not [])
            throw new IOException(Amounts.Clauses(plan.Obstacles));
        return [.. plan.Shards.Select(shard => shard.Master)];
    }
}

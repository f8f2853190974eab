using RedisInfra.Admin.Servers;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Copies the keys of one master of the source, and then the keys that clients have changed. It does one thing at a
/// time, so an older value never replaces a newer value.
/// </summary>
internal sealed class MasterCopy : IAsyncDisposable
{
    /// <summary>The most changed keys that may wait while other keys are copied.</summary>
    private const int MaxWaitingKeys = 10_000;

    /// <summary>The commands of consumer groups. They change a stream, but CLIENT TRACKING doesn't report it.</summary>
    private static readonly string[] s_groupCommands =
    [
        "xreadgroup", "xack", "xackdel", "xnack", "xclaim", "xautoclaim", "xsetid", "xcfgset", "xgroup",
        "xgroup|create", "xgroup|createconsumer", "xgroup|delconsumer", "xgroup|destroy", "xgroup|setid",
    ];

    private readonly FoundServer _master;
    private readonly RespConnection _connection;
    private readonly TargetServers _target;

    /// <summary>Whether clients look for a key at this master.</summary>
    private readonly Func<ReadOnlySpan<byte>, bool> _ownsKey;
    private readonly ChangedKeys _changed;
    private readonly HashSet<ReadOnlyMemory<byte>> _streams = new(KeyBytes.Instance);
    private readonly SortedSet<int> _databases = [];
    private KeyTracker? _tracker;
    private Task _pendingWrites = Task.CompletedTask;
    private InfoText _lastInfo;

    private MasterCopy(
        FoundServer master, RespConnection connection, TargetServers target, Func<ReadOnlySpan<byte>, bool> ownsKey)
    {
        _master = master;
        _connection = connection;
        _target = target;
        _ownsKey = ownsKey;
        _lastInfo = master.Info;
        _changed = new ChangedKeys(key => ownsKey(key.Span));
        Server = KeyServer.From(connection);
    }

    public KeyServer Server { get; }

    /// <summary>The number of keys that were copied or compared so far.</summary>
    public long ProcessedKeys { get; private set; }

    /// <summary>The number of keys that clients look for at another server. These keys aren't copied.</summary>
    public long MisplacedKeys { get; private set; }

    /// <summary>The largest key that was copied again in the last round.</summary>
    public (string Name, long Bytes) LargestChangedKey { get; private set; }

    /// <summary>
    /// A key that a client has written since the start; null if none is known. Deleted keys don't count, because they
    /// may only have expired.
    /// </summary>
    public string? WrittenKey { get; private set; }

    /// <summary>The master's libraries of functions in the last round.</summary>
    public IReadOnlyList<FunctionLibrary> Libraries { get; private set; } = [];

    /// <summary>The number of the master's keys without an expiry in the last round.</summary>
    public long PersistentKeys { get; private set; }

    public bool IsBehind => _changed.Count > MaxWaitingKeys;

    /// <summary>
    /// How often commands of consumer groups have run. If this number changes, any stream may have changed.
    /// </summary>
    public static long CountGroupCalls(InfoText info) => s_groupCommands.Sum(info.Calls);

    /// <returns>Null if the server doesn't allow tracking.</returns>
    public static async Task<KeyTracker?> TrackAsync(
        ServerAccess access, ServerLocation location, ChangedKeys changed, CancellationToken cancellationToken)
    {
        try
        {
            var connection = await access.ConnectAsync(location, cancellationToken, changed.HandlePush);
            return await KeyTracker.StartAsync(connection, TargetServers.ClientName, cancellationToken);
        }
        catch (RedisErrorException refusal) when (refusal.Code is "ERR" or "NOPERM" or "NOPROTO")
        {
            return null;
        }
    }

    public static async Task<MasterCopy> OpenAsync(
        ServerAccess access, FoundServer master, Func<ReadOnlySpan<byte>, bool> ownsKey, TargetServers target,
        CancellationToken cancellationToken)
    {
        var connection = await access.ConnectAsync(master.Location, cancellationToken);
        return new MasterCopy(master, connection, target, ownsKey);
    }

    /// <returns>Whether the master reports changed keys from now on.</returns>
    public async Task<bool> TryStartTrackingAsync(ServerAccess access, CancellationToken cancellationToken)
    {
        _tracker = await TrackAsync(access, _master.Location, _changed, cancellationToken);
        return _tracker is not null;
    }

    public async Task CopyAllAsync(CancellationToken cancellationToken)
    {
        // Keys may have come to a new database before the tracking began.
        var keyspace = await Server.InfoAsync("keyspace", cancellationToken);
        _databases.UnionWith(keyspace.Databases);
        await ForEachPartAsync(RouteAndCountMisplaced, CopyPartAsync, cancellationToken);
        await _pendingWrites;

        int RouteAndCountMisplaced(ReadOnlySpan<byte> key)
        {
            if (_ownsKey(key))
                return 0;
            MisplacedKeys++;
            return -1;
        }
    }

    /// <summary>
    /// One round: copies what has changed since the last round. If nobody has written meanwhile, the target then equals
    /// the source.
    /// </summary>
    /// <exception cref="ChangedServersException">The copy must start again.</exception>
    public async Task CopyChangesAsync(CancellationToken cancellationToken)
    {
        await CatchUpAsync(cancellationToken);
        var (changed, isFlushed) = _changed.Take();
        var readSlots = _master.Node is null ? Create("PING") : Create("CLUSTER", "NODES");
        var replies = await Server.SendAsync(
            [Create("INFO", "all"), FunctionLibrary.ListCommand, readSlots], cancellationToken);
        var previousInfo = _lastInfo;
        var info = InfoText.Parse(replies[0].Text);
        _lastInfo = info;
        if (FindReasonToRestart(info, replies[2].Text, isFlushed) is { } reason)
            throw new ChangedServersException($"{_master.Location} {reason}");

        var functions = replies[1];
        if (functions.IsError && info.Number("number_of_libraries") > 0)
            throw new RedisErrorException($"FUNCTION LIST at {Server.Name}", functions.Text);
        Libraries = [.. TargetServers.UserLibraries(functions)];
        PersistentKeys = info.PersistentKeyCount;

        // A server that doesn't count its commands may have run any.
        var countsCommands = info.Calls("info") > 0;
        var mayHaveChangedStreams = !countsCommands || CountGroupCalls(info) != CountGroupCalls(previousInfo);
        var keys = changed.Union(mayHaveChangedStreams ? _streams : [], KeyBytes.Instance).ToList();
        // CLIENT TRACKING doesn't name a key's database, so each changed key is copied in every database.
        _databases.UnionWith(info.Databases);
        LargestChangedKey = ("none", 0);
        foreach (var database in _databases)
        {
            foreach (var batch in keys.Chunk(MaxWaitingKeys))
                await CopyAgainAsync(database, batch, cancellationToken);
        }

        await _pendingWrites;
        if (LargestChangedKey.Bytes > 0 && countsCommands)
            WrittenKey = LargestChangedKey.Name;
    }

    /// <summary>Compares all keys with their copies. A key that clients are changing counts as equal.</summary>
    /// <param name="reportDifference">Receives the name of each key that differs.</param>
    public Task CompareAsync(Action<string> reportDifference, CancellationToken cancellationToken) => ForEachPartAsync(
        key => _ownsKey(key) ? 0 : -1,
        (database, part, stop) => ComparePartAsync(database, part, reportDifference, stop),
        cancellationToken);

    public async ValueTask DisposeAsync()
    {
        if (_tracker is not null)
            await _tracker.DisposeAsync();
        await _connection.DisposeAsync();
    }

    /// <summary>Returns when all earlier changes have been reported.</summary>
    private Task CatchUpAsync(CancellationToken cancellationToken) =>
        _tracker?.CatchUpAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>Finds a change of the master that copying single keys can't follow; null if there is none.</summary>
    private string? FindReasonToRestart(InfoText info, string clusterNodes, bool isFlushed)
    {
        var isSameProcess = info.Text("run_id") == _master.Info.Text("run_id");
        if (info.Text("role") != "master" || !isSameProcess)
            return "is no master any more";
        if (isFlushed || info.Calls("swapdb") != _master.Info.Calls("swapdb"))
            return "has emptied or swapped a database";
        if (_master.Node is null)
            return null;

        var self = ClusterNodesText.Find(clusterNodes, "myself", member => member.IsMyself);
        var hasSameSlots = self is { HasOpenSlots: false } && self.Slots.Equals(_master.Node.Slots);
        return hasSameSlots ? null : "has moved slots";
    }

    private async Task ComparePartAsync(
        int database, KeyPart part, Action<string> reportDifference, CancellationToken cancellationToken)
    {
        var keys = await KeyComparison.FindDifferentKeysAsync(Server, _target, database, part, cancellationToken);
        if (keys.Count == 0)
            return;

        await CatchUpAsync(cancellationToken);
        var info = await Server.InfoAsync("all", cancellationToken);
        var mayHaveChangedStreams = CountGroupCalls(info) != CountGroupCalls(_lastInfo);
        foreach (var key in keys)
        {
            var isInUse = _changed.Contains(key) || (mayHaveChangedStreams && _streams.Contains(key));
            if (!isInUse)
                reportDifference(KeyText.Format(key.Span));
        }
    }

    /// <summary>
    /// Goes through the keys of all databases. Between two parts, it copies the changed keys if many are waiting.
    /// </summary>
    private async Task ForEachPartAsync(
        KeyRouter route, Func<int, KeyPart, CancellationToken, Task> process, CancellationToken cancellationToken)
    {
        ProcessedKeys = 0;
        foreach (var database in _databases.ToList())
        {
            var copier = new KeyCopier(Server.In(database), route, _target.MaxPartBytes);
            await copier.EachPartAsync((part, stop) => ProcessAsync(database, part, stop), cancellationToken);
        }

        async Task ProcessAsync(int database, KeyPart part, CancellationToken stop)
        {
            await process(database, part, stop);
            ProcessedKeys += part.Keys.Count;
            if (IsBehind)
                await CopyChangesAsync(stop);
        }
    }

    private async Task CopyAgainAsync(int database, ReadOnlyMemory<byte>[] keys, CancellationToken cancellationToken)
    {
        var copier = new KeyCopier(Server.In(database), _ => 0, _target.MaxPartBytes);
        var sizes = await Server.In(database).ExecuteAsync([.. keys.Select(copier.Size)], cancellationToken);
        var measured = keys.Zip(sizes, (key, size) => (Key: key, Bytes: size.Integer)).ToList();
        var largest = measured.MaxBy(key => key.Bytes);
        if (largest.Bytes > LargestChangedKey.Bytes)
            LargestChangedKey = (KeyText.Format(largest.Key.Span), largest.Bytes);
        foreach (var part in copier.Parts(0, measured))
            await CopyPartAsync(database, part, cancellationToken);
    }

    /// <summary>Copies a part. It is read from the source while the target still writes the previous part.</summary>
    private async Task CopyPartAsync(int database, KeyPart part, CancellationToken cancellationToken)
    {
        var source = Server.In(database);
        if (part.Keys is [var largeKey] && part.Bytes > _target.MaxPartBytes)
        {
            // A stream is sent whole, because rebuilding it drops some pending entries.
            var type = (await source.ExecuteAsync(FromWords("TYPE", largeKey), cancellationToken)).Text;
            if (type != "stream" && KeyRebuilder.Knows(type))
            {
                await RebuildAsync(database, largeKey, part.Bytes, cancellationToken);
                return;
            }
        }

        var writes = new List<(ReadOnlyMemory<byte>, RespCommand)>(part.Keys.Count);
        var dumps = await new KeyCopier(source, _ => 0, 0).DumpAsync(part.Keys, "PTTL", cancellationToken);
        foreach (var key in dumps)
        {
            if (!key.IsGone && DumpFormat.MayBeStream(key.Payload.Span))
                _streams.Add(key.Key);
            if (key.IsGone)
                writes.Add((key.Key, FromWords("UNLINK", key.Key)));
            else if (_target.Format.Convert(key.Payload) is { } payload)
                writes.Add((key.Key, (key with { Payload = payload }).Restore("REPLACE")));
            else
                await RebuildAsync(database, key.Key, key.Payload.Length, cancellationToken);
        }

        await _pendingWrites;
        _pendingWrites = WriteAsync();

        async Task WriteAsync()
        {
            try
            {
                await _target.ExecuteAsync(database, writes, cancellationToken);
            }
            catch (RedisErrorException refusal) when (refusal.Error.Contains("Bad data format") && ModuleTypes().Any())
            {
                // The sample of the plan may have missed a rare type.
                throw new IOException($"the new servers lack a module for {string.Join(" or ", ModuleTypes())} keys");
            }
        }

        IEnumerable<string> ModuleTypes() =>
            dumps.Select(key => DumpFormat.ModuleTypeIn(key.Payload.Span)).OfType<string>().Distinct();
    }

    /// <summary>Copies a key in pieces, because it is too large or has a format that the target can't read.</summary>
    private async Task RebuildAsync(
        int database, ReadOnlyMemory<byte> key, long bytes, CancellationToken cancellationToken)
    {
        var source = Server.In(database);
        var target = _target.MasterOf(key).In(database);
        await _pendingWrites;
        await _target.RebuildLock.WaitAsync(cancellationToken);
        try
        {
            var original = await source.ExecuteAsync(
                [FromWords("TYPE", key), FromWords("PTTL", key)], cancellationToken);
            var replies = await target.ExecuteAsync([FromWords("UNLINK", key), Create("TIME")], cancellationToken);
            var type = original[0].Text;
            var ttl = original[1].Integer;
            var expiry = ttl < 0 ? DumpedKey.NoExpiry : ToUnixMs(replies[1]) + ttl;
            if (KeyRebuilder.Knows(type))
                await new KeyRebuilder(source, target, cancellationToken).AddAsync(key, type, expiry, bytes);
            else if (type != "none")
                throw new IOException($"{target.Name} can't read the {type} {KeyText.Format(key.Span)}");
        }
        catch (Exception exception) when (exception is RedisErrorException or IOException && _tracker is not null)
        {
            // A key that a client has replaced meanwhile is copied again.
            await _tracker.CatchUpAsync(cancellationToken);
            if (!_changed.Contains(key))
                throw;
            await target.ExecuteAsync(FromWords("UNLINK", KeyRebuilder.NameFor(key)), cancellationToken);
        }
        finally
        {
            _target.RebuildLock.Release();
        }
    }

    /// <summary>Reads a reply to TIME, which has seconds and microseconds.</summary>
    private static long ToUnixMs(RespValue time) => (time.Items[0].Integer * 1000) + (time.Items[1].Integer / 1000);
}

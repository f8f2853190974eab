using RedisInfra.Admin.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Copies the keys of one master of the source, and then those that clients have changed. It does one thing at a time,
/// so an older value never replaces a newer one.
/// </summary>
internal sealed class MasterCopy : IAsyncDisposable
{
    /// <summary>The most names of changed keys that wait while other keys are copied.</summary>
    private const int MostWaiting = 10_000;

    /// <summary>The commands that change a stream without a message to those who track it.</summary>
    private static readonly string[] s_untracked =
    [
        "xreadgroup", "xack", "xackdel", "xnack", "xclaim", "xautoclaim", "xsetid", "xcfgset", "xgroup",
        "xgroup|create", "xgroup|createconsumer", "xgroup|delconsumer", "xgroup|destroy", "xgroup|setid",
    ];

    private readonly FoundServer _master;
    private readonly RespConnection _connection;
    private readonly TargetServers _target;
    private readonly Func<ReadOnlySpan<byte>, bool> _isOwn;
    private readonly ChangedKeys _changed;
    private readonly HashSet<ReadOnlyMemory<byte>> _streams = new(KeyBytes.Instance);
    private readonly SortedSet<int> _databases = [];
    private KeyTracker? _tracker;
    private Task _writing = Task.CompletedTask;
    private InfoText _info;

    private MasterCopy(
        FoundServer master, RespConnection connection, TargetServers target, Func<ReadOnlySpan<byte>, bool> isOwn)
    {
        (_master, _connection, _target, _isOwn, _info) = (master, connection, target, isOwn, master.Info);
        (_changed, Server) = (new(key => isOwn(key.Span)), KeyServer.From(connection));
    }

    public KeyServer Server { get; }

    /// <summary>The keys that were copied or compared so far.</summary>
    public long Listed { get; private set; }

    /// <summary>The keys that clients look for at another server. They aren't copied.</summary>
    public long MisplacedKeys { get; private set; }

    /// <summary>The largest key of the last round.</summary>
    public (string Name, long Bytes) Busiest { get; private set; }

    /// <summary>A key that a client has written since the start. One that is gone may only have expired.</summary>
    public string? Written { get; private set; }

    /// <summary>Its libraries of functions in the last round.</summary>
    public IReadOnlyList<FunctionLibrary> Libraries { get; private set; } = [];

    /// <summary>The number of its keys that don't expire in the last round, without those of RedisInfra.</summary>
    public long PersistentKeys { get; private set; }

    public bool IsBehind => _changed.Count > MostWaiting;

    public static long GroupCalls(InfoText info) => s_untracked.Sum(info.Calls);

    /// <returns>Null if the server doesn't allow it.</returns>
    public static async Task<KeyTracker?> TrackAsync(
        ServerAccess access, ServerLocation place, ChangedKeys changed, CancellationToken token)
    {
        try
        {
            return await KeyTracker.StartAsync(
                await access.ConnectAsync(place, token, changed.Told), TargetServers.Name, token);
        }
        catch (RedisErrorException refusal) when (refusal.Code is "ERR" or "NOPERM" or "NOPROTO")
        {
            return null;
        }
    }

    public static async Task<MasterCopy> OpenAsync(
        ServerAccess access, FoundServer master, Func<ReadOnlySpan<byte>, bool> isOwn, TargetServers target,
        CancellationToken token) => new(master, await access.ConnectAsync(master.Location, token), target, isOwn);

    /// <returns>Whether it learns of changes from now on.</returns>
    public async Task<bool> FollowAsync(ServerAccess access, CancellationToken token) =>
        (_tracker = await TrackAsync(access, _master.Location, _changed, token)) is not null;

    public async Task CopyAllAsync(CancellationToken token)
    {
        // Keys may have come to a new database before the tracking began.
        _databases.UnionWith((await Server.InfoAsync("keyspace", token)).Databases);
        await EachPartAsync(key => _isOwn(key) ? 0 : Stray(), CopyAsync, token);
        await _writing;

        int Stray()
        {
            MisplacedKeys++;
            return -1;
        }
    }

    /// <summary>Copies what has changed. If nobody has written meanwhile, the target is then equal.</summary>
    /// <exception cref="ChangedServersException">The copy must start again.</exception>
    public async Task RoundAsync(CancellationToken token)
    {
        await (_tracker?.CatchUpAsync(token) ?? Task.CompletedTask);
        var (changed, isFlushed) = _changed.Take();
        var replies = await Server.SendAsync(
            [Create("INFO", "all"), FunctionLibrary.Question, _master.Node is null ? Create("PING") : Create("CLUSTER", "NODES")],
            token);
        var (before, info) = (_info, _info = InfoText.Parse(replies[0].Text));
        if (ChangeIn(info, replies[2].Text, isFlushed) is { } change)
            throw new ChangedServersException($"{_master.Location} {change}");
        Libraries = replies[1].IsError && info.Number("number_of_libraries") > 0
            ? throw new RedisErrorException($"FUNCTION LIST at {Server.Name}", replies[1].Text)
            : [.. TargetServers.LibrariesIn(replies[1])];
        PersistentKeys = info.KeyCount - info.ExpiringKeyCount;

        // A server that doesn't count its commands may have run any.
        var usesGroups = GroupCalls(info) != GroupCalls(before) || info.Calls("info") == 0;
        var keys = changed.Union(usesGroups ? _streams : [], KeyBytes.Instance).ToList();
        // The tracking doesn't name the database.
        _databases.UnionWith(info.Databases);
        Busiest = ("none", 0);
        foreach (var database in _databases)
        {
            foreach (var some in keys.Chunk(MostWaiting))
                await CopyAgainAsync(database, some, token);
        }

        await _writing;
        if (Busiest.Bytes > 0 && info.Calls("info") > 0)
            Written = Busiest.Name;
    }

    /// <summary>Compares all its keys with their copies. One that is in use counts as equal.</summary>
    /// <param name="differs">Receives the name of each key that doesn't.</param>
    /// <param name="token">Cancels it.</param>
    public Task CompareAsync(Action<string> differs, CancellationToken token) => EachPartAsync(
        key => _isOwn(key) ? 0 : -1,
        async (database, part, limit) =>
        {
            var keys = await KeyComparison.DifferentAsync(Server, _target, database, part, limit);
            if (keys.Count == 0)
                return;
            await (_tracker?.CatchUpAsync(limit) ?? Task.CompletedTask);
            var usesGroups = GroupCalls(await Server.InfoAsync("all", limit)) != GroupCalls(_info);
            foreach (var key in keys.Where(key => !_changed.Contains(key) && !(usesGroups && _streams.Contains(key))))
                differs(KeyText.Format(key.Span));
        },
        token);

    public async ValueTask DisposeAsync()
    {
        await (_tracker?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _connection.DisposeAsync();
    }

    private string? ChangeIn(InfoText info, string nodes, bool isFlushed) =>
        (info.Text("role"), info.Text("run_id")) != ("master", _master.Info.Text("run_id")) ? "is no master any more"
        : isFlushed || info.Calls("swapdb") != _master.Info.Calls("swapdb") ? "has emptied or swapped a database"
        : _master.Node is { } node && !(ClusterNodesText.Find(nodes, "myself", one => one.IsMyself)
            is { OpenSlots: [] } now && now.Slots.Equals(node.Slots)) ? "has moved slots" : null;

    private async Task EachPartAsync(
        KeyRouter route, Func<int, KeyPart, CancellationToken, Task> act, CancellationToken token)
    {
        Listed = 0;
        foreach (var database in _databases.ToList())
        {
            await new KeyCopier(Server.In(database), route, _target.Largest).EachPartAsync(
                async (part, limit) =>
                {
                    await act(database, part, limit);
                    Listed += part.Keys.Count;
                    if (IsBehind)
                        await RoundAsync(limit);
                },
                token);
        }
    }

    private async Task CopyAgainAsync(int database, ReadOnlyMemory<byte>[] keys, CancellationToken token)
    {
        var copier = new KeyCopier(Server.In(database), _ => 0, _target.Largest);
        var sizes = await Server.In(database).ExecuteAsync([.. keys.Select(copier.Size)], token);
        var measured = keys.Zip(sizes, (key, size) => (Key: key, Bytes: size.Integer)).ToList();
        if (measured.MaxBy(key => key.Bytes) is var largest && largest.Bytes > Busiest.Bytes)
            Busiest = (KeyText.Format(largest.Key.Span), largest.Bytes);
        foreach (var part in copier.Parts(0, measured))
            await CopyAsync(database, part, token);
    }

    /// <summary>Reads a part while the target still writes the one before.</summary>
    private async Task CopyAsync(int database, KeyPart part, CancellationToken token)
    {
        var source = Server.In(database);
        if (part.Keys is [var only] && part.Bytes > _target.Largest
            && (await source.ExecuteAsync(FromWords("TYPE", only), token)).Text is not "stream" and var type
            && KeyRebuilder.Knows(type))
        {
            await RebuildAsync(database, only, part.Bytes, token);
            return;
        }

        var writes = new List<(ReadOnlyMemory<byte>, RespCommand)>(part.Keys.Count);
        foreach (var key in await new KeyCopier(source, _ => 0, 0).DumpAsync(part.Keys, "PTTL", token))
        {
            if (!key.IsGone && DumpFormat.MayBeStream(key.Payload.Span))
                _streams.Add(key.Key);
            if (key.IsGone)
                writes.Add((key.Key, FromWords("UNLINK", key.Key)));
            else if (_target.Format.Convert(key.Payload) is { } payload)
                writes.Add((key.Key, (key with { Payload = payload }).Restore("REPLACE")));
            else
                await RebuildAsync(database, key.Key, key.Payload.Length, token);
        }

        await _writing;
        _writing = _target.ExecuteAsync(database, writes, token);
    }

    private async Task RebuildAsync(int database, ReadOnlyMemory<byte> key, long bytes, CancellationToken token)
    {
        var (source, target) = (Server.In(database), _target.For(key).In(database));
        await _writing;
        await _target.Rebuilding.WaitAsync(token);
        try
        {
            var about = await source.ExecuteAsync([FromWords("TYPE", key), FromWords("PTTL", key)], token);
            var now = (await target.ExecuteAsync([FromWords("UNLINK", key), Create("TIME")], token))[1].Items;
            var (type, left) = (about[0].Text, about[1].Integer);
            var expiry = left < 0 ? -1 : (now[0].Integer * 1000) + (now[1].Integer / 1000) + left;
            if (KeyRebuilder.Knows(type))
                await new KeyRebuilder(source, target, token).AddAsync(key, type, expiry, bytes);
            else if (type != "none")
                throw new IOException($"{target.Name} can't read the {type} {KeyText.Format(key.Span)}");
        }
        catch (Exception exception) when (exception is RedisErrorException or IOException && _tracker is not null)
        {
            // A key that a client has replaced meanwhile is copied again.
            await _tracker.CatchUpAsync(token);
            if (!_changed.Contains(key))
                throw;
            await target.ExecuteAsync(FromWords("UNLINK", KeyRebuilder.NameFor(key)), token);
        }
        finally
        {
            _target.Rebuilding.Release();
        }
    }
}

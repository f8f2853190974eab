using RedisInfra.Admin.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>The masters that get the keys of a takeover.</summary>
internal sealed class TargetServers(Installation target, TimeProvider time) : IAsyncDisposable
{
    /// <summary>The name of a takeover's connections in CLIENT LIST.</summary>
    public const string Name = "redisinfra-takeover";

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_freeTimeout = TimeSpan.FromMinutes(10);

    /// <summary>What idle clients send. The probe of twemproxy reads a key.</summary>
    private static readonly string[] s_harmless =
        "NULL ping auth hello info role echo select client cluster config command get".Split(' ');

    private readonly List<RespConnection> _connections = [];
    private readonly KeyRouter _route = target.Router();
    private List<WriteLedger> _ledgers = [];
    private IReadOnlyList<WriteCounters> _whenEmpty = [];

    public IReadOnlyList<KeyServer> Masters { get; private set; } = [];

    /// <summary>The counters that they have if only this copy has written since they were emptied.</summary>
    public IReadOnlyList<WriteCounters> ExpectedWrites =>
        [.. _whenEmpty.Zip(_ledgers, (counters, ledger) => counters.Plus(ledger.OwnCalls))];

    /// <summary>What they read.</summary>
    public DumpFormat Format { get; private set; }

    /// <summary>The most bytes that are sent at once. A larger key is copied in pieces.</summary>
    public long Largest { get; } = target.Masters.Select(master => master.Info.Number("maxmemory") / 16)
        .Where(bytes => bytes > 0).Append(8 << 20).Min();

    /// <summary>Held while a key is built in pieces, because all keys of a slot use the same name for that.</summary>
    public SemaphoreSlim Rebuilding { get; } = new(1, 1);

    public async Task ConnectAsync(ServerAccess access, CancellationToken token)
    {
        foreach (var master in target.Masters)
            _connections.Add(await access.ConnectAsync(master.Location, token));
        Masters = [.. _connections.Select(KeyServer.From)];
        _ledgers = [.. Masters.Select(master => new WriteLedger(master))];
        // A server with little memory would otherwise close the connection for a large stream.
        await EachAsync(master =>
            master.ExecuteAsync([Create("CLIENT", "NO-EVICT", "ON"), Create("CLIENT", "SETNAME", Name)], token));
        Format = DumpFormat.Parse((await Masters[0].ExecuteAsync(Create("FUNCTION", "DUMP"), token)).Bytes.Span);
    }

    /// <summary>The master of a key. Commands that it gets this way count for <see cref="ExpectedWrites"/>.</summary>
    public KeyServer For(ReadOnlyMemory<byte> key) => _ledgers[_route(key.Span)].Counted;

    /// <summary>Sends each command to the master of its key, and gives the replies in the same order.</summary>
    public async Task<RespValue[]> ExecuteAsync(
        int database, IReadOnlyList<(ReadOnlyMemory<byte> Key, RespCommand Command)> commands, CancellationToken token)
    {
        var replies = new RespValue[commands.Count];
        await Task.WhenAll(Enumerable.Range(0, commands.Count).GroupBy(i => _route(commands[i].Key.Span))
            .Select(async part =>
            {
                var some = await Masters[part.Key].In(database)
                    .ExecuteAsync([.. part.Select(i => commands[i].Command)], token);
                foreach (var (index, reply) in part.Zip(some))
                    replies[index] = reply;
            }));
        return replies;
    }

    /// <summary>Whether they have anything that must not be deleted.</summary>
    /// <param name="isCopy">Whether the record says that their keys are copies.</param>
    /// <param name="cancellationToken">Cancels it.</param>
    public async Task<bool> HasDataAsync(bool isCopy, CancellationToken cancellationToken)
    {
        var hasFinishedTakeover = target.Servers.Any(server => server.Marker != "");
        if (hasFinishedTakeover)
            return true;
        if (isCopy)
            return false;
        var masters = await EachAsync(master => ReadContentsAsync(master, cancellationToken));
        return masters.Any(contents => contents.HasData);
    }

    /// <summary>Why they may have keys that aren't copies; null if they have no keys, or only copies.</summary>
    public async Task<string?> FindDoubtAsync(IReadOnlyList<WriteCounters> expected, CancellationToken token)
    {
        var now = await Task.WhenAll(_ledgers.Select(ledger => ledger.ReadAsync(token)));
        var withKeys = now.Where(master => master.HasKeys).Select(master => master.Counters).ToList();
        return withKeys.Count == 0 ? null : WriteCounters.FindDoubt(expected, withKeys);
    }

    /// <summary>Reads the counters of masters that were just emptied.</summary>
    /// <returns>False if a client has already written a key.</returns>
    public async Task<bool> StartCountingAsync(CancellationToken token)
    {
        var now = await Task.WhenAll(_ledgers.Select(ledger => ledger.ReadAsync(token)));
        if (now.Any(master => master.HasKeys))
            return false;
        _whenEmpty = [.. now.Select(master => master.Counters)];
        return true;
    }

    /// <summary>The addresses of clients whose last command was another one.</summary>
    public async Task<IReadOnlyList<string>> ClientsAsync(CancellationToken token) =>
    [
        .. from client in (await EachAsync(master => ClientsAsync(master, token))).SelectMany(some => some)
           where !SourceSurveyor.IsOurs(client.Text("user")) && client.Text("name") != Name
               && !s_harmless.Contains(client.Text("cmd").Split('|')[0])
           select client.Text("addr"),
    ];

    /// <summary>Deletes all keys and functions, and waits until their memory is free.</summary>
    public Task EmptyAsync(CancellationToken token) => Task.WhenAll(Masters.Select(async master =>
    {
        // An earlier run that only hangs must not write when it wakes up.
        var earlier = (await ClientsAsync(master, token)).Where(client => client.Text("name") == Name);
        await master.ExecuteAsync(
            [.. earlier.Select(client => Create("CLIENT", "KILL", "ID", client.Text("id"), "SKIPME", "yes"))], token);
        await master.ExecuteAsync(Create("FLUSHALL", "ASYNC"), token);
        await LoadAsync(master, [], token);
        var wait = new Wait($"{master.Name} to free its memory", s_freeTimeout, s_poll, time);
        while ((await master.InfoAsync("memory", token)).Number("lazyfree_pending_objects") > 0)
        {
            if (!await wait.TryPauseAsync(token))
                throw new IOException(wait.TimeoutMessage);
        }
    }));

    /// <summary>Makes these the only libraries of all masters.</summary>
    public Task LoadAsync(IReadOnlyList<FunctionLibrary> libraries, CancellationToken token) =>
        Task.WhenAll(Masters.Select(master => LoadAsync(master, libraries, token)));

    /// <summary>Waits until the keys are on the disks and at the replicas.</summary>
    /// <param name="replicas">The number of replicas that each master should have.</param>
    /// <param name="report">Receives a message if the wait takes long.</param>
    /// <param name="token">Cancels it.</param>
    public Task KeepAsync(int replicas, Action<string> report, CancellationToken token) =>
        Task.WhenAll(Masters.Select(master =>
        {
            Exception Failure(string why) => new IOException($"the keys at {master.Name} aren't safe: {why}");
            return new DurabilityWait(master, replicas, time, Failure) { Report = report }.UntilAsync(token);
        }));

    /// <returns>The number of keys that don't expire.</returns>
    /// <exception cref="ChangedServersException">One is no master any more.</exception>
    /// <exception cref="IOException">One has evicted keys.</exception>
    public async Task<long> CheckAsync(CancellationToken token)
    {
        var now = await EachAsync(master => master.InfoAsync("default", token));
        foreach (var (before, info) in target.Masters.Zip(now))
        {
            if (info.Text("role") != "master")
                throw new ChangedServersException($"{before.Location} is no master any more");
            if (info.Number("evicted_keys") != before.Info.Number("evicted_keys"))
                throw new IOException($"{before.Location} has evicted keys, so it needs more memory");
        }

        return now.Sum(info => info.KeyCount - info.ExpiringKeyCount);
    }

    public Task NoteAsync(string source, CancellationToken token) =>
        EachAsync(master => master.ExecuteAsync(ServerMarker.Takeover.Write(source), token));

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
            await connection.DisposeAsync();
        Rebuilding.Dispose();
    }

    /// <summary>The fields of each line of CLIENT LIST.</summary>
    public static IEnumerable<InfoText> ClientsIn(RespValue reply) =>
        from line in reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
        select InfoText.Parse(line.Replace(' ', '\n').Replace('=', ':'));

    /// <summary>The libraries of a server's users.</summary>
    public static IEnumerable<FunctionLibrary> LibrariesIn(RespValue reply) =>
        FunctionLibrary.Read(reply).Where(library => !ServerMarker.IsMarker(library.Name.Text));

    /// <summary>Notes don't count: they aren't deleted, and every shard of a new pool already has one.</summary>
    private static async Task<ServerContents> ReadContentsAsync(KeyServer master, CancellationToken cancellationToken)
    {
        var info = await master.InfoAsync("default", cancellationToken);
        var libraries = await master.ExecuteAsync(FunctionLibrary.Question, cancellationToken);
        return info.Contents with { HasFunctions = LibrariesIn(libraries).Any() };
    }

    private static async Task LoadAsync(
        KeyServer master, IReadOnlyList<FunctionLibrary> libraries, CancellationToken token) =>
        await master.ExecuteAsync(
            [
                .. LibrariesIn(await master.ExecuteAsync(FunctionLibrary.Question, token))
                    .Select(library => FromWords("FUNCTION", "DELETE", library.Name)),
                .. libraries.Select(library => FromWords("FUNCTION", "LOAD", library.Code)),
            ],
            token);

    private static async Task<IEnumerable<InfoText>> ClientsAsync(KeyServer master, CancellationToken token) =>
        ClientsIn(await master.ExecuteAsync(Create("CLIENT", "LIST", "TYPE", "normal"), token));

    private Task<T[]> EachAsync<T>(Func<KeyServer, Task<T>> ask) => Task.WhenAll(Masters.Select(ask));
}

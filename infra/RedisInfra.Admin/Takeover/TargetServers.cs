using RedisInfra.Admin.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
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
    public const string ClientName = "redisinfra-takeover";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_freeTimeout = TimeSpan.FromMinutes(10);

    /// <summary>The commands of clients that don't write. The probe of twemproxy reads a key.</summary>
    private static readonly string[] s_harmlessCommands =
    [
        "NULL", "ping", "auth", "hello", "info", "role", "echo", "select", "client", "cluster", "config", "command",
        "get",
    ];

    private readonly List<RespConnection> _connections = [];
    private readonly KeyRouter _route = target.Router();
    private AgentCaller? _callAgent;
    private List<WriteLedger> _ledgers = [];
    private IReadOnlyList<WriteCounters> _countersWhenEmpty = [];

    public IReadOnlyList<KeyServer> Masters { get; private set; } = [];

    /// <summary>The counters that the masters have if only this copy has written since they were emptied.</summary>
    public IReadOnlyList<WriteCounters> ExpectedWrites =>
        [.. _countersWhenEmpty.Zip(_ledgers, (counters, ledger) => counters.Plus(ledger.OwnCalls))];

    /// <summary>The format of dumps that the masters can read.</summary>
    public DumpFormat Format { get; private set; }

    /// <summary>The most bytes that are sent at once. A larger key is copied in pieces.</summary>
    public long MaxPartBytes { get; } = target.Masters
        .Select(master => master.Info.Number("maxmemory") / 16)
        .Where(bytes => bytes > 0)
        .Append(8 * 1024 * 1024)
        .Min();

    /// <summary>
    /// Held while a key is built in pieces, because all keys of a slot are built under the same temporary name.
    /// </summary>
    public SemaphoreSlim RebuildLock { get; } = new(1, 1);

    public async Task ConnectAsync(ServerAccess access, CancellationToken cancellationToken)
    {
        _callAgent = access.CallAgent;
        foreach (var master in target.Masters)
            _connections.Add(await access.ConnectAsync(master.Location, cancellationToken));
        Masters = [.. _connections.Select(KeyServer.From)];
        _ledgers = [.. Masters.Select(master => new WriteLedger(master))];

        // Without NO-EVICT, a server with little memory would close the connection when it receives a large stream.
        RespCommand[] setup = [Create("CLIENT", "NO-EVICT", "ON"), Create("CLIENT", "SETNAME", ClientName)];
        await AtEachMasterAsync(master => master.ExecuteAsync(setup, cancellationToken));

        // Even an empty server answers this with a dump, whose footer has the version of the format.
        var dump = await Masters[0].ExecuteAsync(Create("FUNCTION", "DUMP"), cancellationToken);
        Format = DumpFormat.Parse(dump.Bytes.Span);
    }

    /// <summary>
    /// The master of a key. Commands that are sent through the result count towards <see cref="ExpectedWrites"/>.
    /// </summary>
    public KeyServer MasterOf(ReadOnlyMemory<byte> key) => _ledgers[_route(key.Span)].Counted;

    /// <summary>Sends each command to the master of its key, and gives the replies in the same order.</summary>
    public async Task<RespValue[]> ExecuteAsync(
        int database, IReadOnlyList<(ReadOnlyMemory<byte> Key, RespCommand Command)> commands,
        CancellationToken cancellationToken)
    {
        var replies = new RespValue[commands.Count];
        var indexesByMaster = Enumerable.Range(0, commands.Count).GroupBy(i => _route(commands[i].Key.Span));
        await Task.WhenAll(indexesByMaster.Select(ExecuteAtMasterAsync));
        return replies;

        async Task ExecuteAtMasterAsync(IGrouping<int, int> indexes)
        {
            var master = Masters[indexes.Key].In(database);
            var masterReplies = await master.ExecuteAsync(
                [.. indexes.Select(i => commands[i].Command)], cancellationToken);
            foreach (var (index, reply) in indexes.Zip(masterReplies))
                replies[index] = reply;
        }
    }

    /// <summary>Whether the masters have anything that must not be deleted.</summary>
    /// <param name="isCopy">Whether the record says that their keys are copies.</param>
    public async Task<bool> HasDataAsync(bool isCopy, CancellationToken cancellationToken)
    {
        var hasFinishedTakeover = target.Servers.Any(server => server.Marker != "");
        if (hasFinishedTakeover)
            return true;
        if (isCopy)
            return false;
        var masters = await AtEachMasterAsync(master => ReadContentsAsync(master, cancellationToken));
        return masters.Any(contents => contents.HasData);
    }

    /// <summary>Why the masters may have keys that aren't copies; null if they have no keys, or only copies.</summary>
    public async Task<string?> FindUnexpectedWritesAsync(
        IReadOnlyList<WriteCounters> expected, CancellationToken cancellationToken)
    {
        var states = await Task.WhenAll(_ledgers.Select(ledger => ledger.ReadAsync(cancellationToken)));
        var withKeys = states.Where(master => master.HasKeys).Select(master => master.Counters).ToList();
        return withKeys.Count == 0 ? null : WriteCounters.FindDoubt(expected, withKeys);
    }

    /// <summary>Reads the counters of masters that were just emptied.</summary>
    /// <returns>False if a client has already written a key.</returns>
    public async Task<bool> StartCountingAsync(CancellationToken cancellationToken)
    {
        var states = await Task.WhenAll(_ledgers.Select(ledger => ledger.ReadAsync(cancellationToken)));
        if (states.Any(master => master.HasKeys))
            return false;
        _countersWhenEmpty = [.. states.Select(master => master.Counters)];
        return true;
    }

    /// <summary>The addresses of clients that may write: their last command isn't known to be harmless.</summary>
    public async Task<IReadOnlyList<string>> FindClientsAsync(CancellationToken cancellationToken)
    {
        var lists = await AtEachMasterAsync(master => ListClientsAsync(master, cancellationToken));
        return [.. lists.SelectMany(clients => clients).Where(MayWrite).Select(client => client.Text("addr"))];

        static bool MayWrite(InfoText client)
        {
            var isOurs = SourceSurveyor.IsInternalUser(client.Text("user"));
            var lastCommand = client.Text("cmd").Split('|')[0];
            return !isOurs && !s_harmlessCommands.Contains(lastCommand);
        }
    }

    /// <summary>Deletes all keys and functions, and waits until their memory is free.</summary>
    public async Task EmptyAsync(CancellationToken cancellationToken)
    {
        await _callAgent.AnnounceFlushAsync(target.Servers.Select(server => server.Location.Host), cancellationToken);
        await Task.WhenAll(Masters.Select(master => EmptyMasterAsync(master, cancellationToken)));
    }

    /// <summary>Replaces the libraries of functions at all masters with the given libraries.</summary>
    public Task ReplaceLibrariesAsync(IReadOnlyList<FunctionLibrary> libraries, CancellationToken cancellationToken) =>
        Task.WhenAll(Masters.Select(master => ReplaceLibrariesAsync(master, libraries, cancellationToken)));

    /// <summary>Waits until the keys are on the disks and at the replicas.</summary>
    /// <param name="replicas">The number of replicas that each master should have.</param>
    /// <param name="report">Receives a message if the wait takes long.</param>
    public Task WaitUntilDurableAsync(int replicas, Action<string> report, CancellationToken cancellationToken) =>
        Task.WhenAll(Masters.Select(master =>
        {
            Exception Failure(string reason) => new IOException($"the keys at {master.Name} aren't safe: {reason}");
            var wait = new DurabilityWait(master, replicas, time, Failure) { Report = report };
            return wait.UntilAsync(cancellationToken);
        }));

    /// <summary>Checks that the masters can't have lost copies, and counts their keys without an expiry.</summary>
    /// <exception cref="ChangedServersException">A server is no master any more.</exception>
    /// <exception cref="IOException">A master has evicted keys.</exception>
    public async Task<long> CheckAndCountAsync(CancellationToken cancellationToken)
    {
        var states = await AtEachMasterAsync(master => master.InfoAsync("default", cancellationToken));
        foreach (var (before, info) in target.Masters.Zip(states))
        {
            if (info.Text("role") != "master")
                throw new ChangedServersException($"{before.Location} is no master any more");
            if (info.Number("evicted_keys") != before.Info.Number("evicted_keys"))
                throw new IOException($"{before.Location} has evicted keys, so it needs more memory");
        }

        return states.Sum(info => info.PersistentKeyCount);
    }

    /// <summary>Stores at each master that it has taken over the keys of this source.</summary>
    public Task WriteMarkerAsync(string source, CancellationToken cancellationToken) =>
        AtEachMasterAsync(master => master.ExecuteAsync(ServerMarker.Takeover.Write(source), cancellationToken));

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
            await connection.DisposeAsync();
        RebuildLock.Dispose();
    }

    /// <summary>The fields of each line of CLIENT LIST.</summary>
    public static IEnumerable<InfoText> ParseClients(RespValue reply) => reply.Text
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Select(InfoText.ParseClient);

    /// <summary>The libraries in a reply to FUNCTION LIST, without the markers of RedisInfra.</summary>
    public static IEnumerable<FunctionLibrary> UserLibraries(RespValue reply) =>
        FunctionLibrary.Read(reply).Where(library => !ServerMarker.IsMarker(library.Name.Text));

    /// <summary>
    /// Reads what a master holds. Markers don't count as functions: they aren't deleted, and every shard of a new pool
    /// already has a marker.
    /// </summary>
    private static async Task<ServerContents> ReadContentsAsync(KeyServer master, CancellationToken cancellationToken)
    {
        var info = await master.InfoAsync("default", cancellationToken);
        var libraries = await master.ExecuteAsync(FunctionLibrary.ListCommand, cancellationToken);
        return info.Contents with { HasFunctions = UserLibraries(libraries).Any() };
    }

    private async Task EmptyMasterAsync(KeyServer master, CancellationToken cancellationToken)
    {
        // Close the connections of an earlier run, which may only be hanging and must not write when it wakes up.
        var clients = await ListClientsAsync(master, cancellationToken);
        var kills = clients.Where(client => client.Text("name") == ClientName)
            .Select(client => Create("CLIENT", "KILL", "ID", client.Text("id"), "SKIPME", "yes"));
        await master.ExecuteAsync([.. kills], cancellationToken);

        await master.ExecuteAsync(Create("FLUSHALL", "ASYNC"), cancellationToken);
        await ReplaceLibrariesAsync(master, [], cancellationToken);

        var wait = new Wait($"{master.Name} to free its memory", s_freeTimeout, s_pollInterval, time);
        if (!await wait.TryUntilAsync(IsMemoryFreeAsync, cancellationToken))
            throw new IOException(wait.TimeoutMessage);

        async Task<bool> IsMemoryFreeAsync()
        {
            var info = await master.InfoAsync("memory", cancellationToken);
            return info.Number("lazyfree_pending_objects") <= 0;
        }
    }

    private static async Task ReplaceLibrariesAsync(
        KeyServer master, IReadOnlyList<FunctionLibrary> libraries, CancellationToken cancellationToken)
    {
        var existing = await master.ExecuteAsync(FunctionLibrary.ListCommand, cancellationToken);
        var deletes = UserLibraries(existing).Select(library => FromWords("FUNCTION", "DELETE", library.Name));
        var loads = libraries.Select(library => FromWords("FUNCTION", "LOAD", library.Code));
        await master.ExecuteAsync([.. deletes, .. loads], cancellationToken);
    }

    private static async Task<IEnumerable<InfoText>> ListClientsAsync(
        KeyServer master, CancellationToken cancellationToken) =>
        ParseClients(await master.ExecuteAsync(Create("CLIENT", "LIST", "TYPE", "normal"), cancellationToken));

    private Task<T[]> AtEachMasterAsync<T>(Func<KeyServer, Task<T>> query) => Task.WhenAll(Masters.Select(query));
}

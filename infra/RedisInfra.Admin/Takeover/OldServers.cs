using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Servers.WriteFence;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Controls the servers that clients leave: stops writes, allows them again, or disconnects clients. These are the
/// source's servers at the switch, and the target's servers in a rollback.
/// </summary>
internal sealed class OldServers(ServerAccess access, WriteFence fence) : IAsyncDisposable
{
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The time for clients to reach the new Sentinels before they lose their connection to the old master.
    /// </summary>
    private static readonly TimeSpan s_reconnectTime = TimeSpan.FromMilliseconds(100);

    private static readonly RespCommand s_unpause = Create("CLIENT", "UNPAUSE");

    private static readonly RespCommand s_requestRefresh = Create("PUBLISH", PodLayout.RefreshChannel, "*");

    private static readonly RespCommand s_killNormalClients = Create("CLIENT", "KILL", "TYPE", "normal");

    private static readonly RespCommand[] s_killAllClients =
        [s_killNormalClients, Create("CLIENT", "KILL", "TYPE", "pubsub")];

    private static readonly RespCommand[] s_readFence =
        [Create("CONFIG", "GET", ReplicasSetting), Create("CONFIG", "GET", LagSetting)];

    private readonly Dictionary<ServerLocation, Task<RespConnection>> _connections = [];

    /// <returns>The server's min-replicas-to-write and min-replicas-max-lag; null if it blocks CONFIG.</returns>
    public static async Task<WriteFence?> ReadFenceAsync(
        RespConnection connection, CancellationToken cancellationToken) =>
        ParseFence(await connection.ExecuteManyAsync(s_readFence, s_replyTimeout, cancellationToken));

    /// <summary>Connects to all servers, and reads what is needed to lift the fence later.</summary>
    public async Task<IReadOnlyList<OldServer>> ReadAsync(Installation source, CancellationToken cancellationToken) =>
        await Task.WhenAll(source.Servers.Select(server => ReadServerAsync(source, server, cancellationToken)));

    /// <summary>
    /// Makes writers wait with CLIENT PAUSE. The fence would give them errors instead, even during a pause.
    /// </summary>
    public Task PauseAsync(IEnumerable<FoundServer> masters, TimeSpan duration, CancellationToken cancellationToken)
    {
        var pause = Create("CLIENT", "PAUSE", $"{(long)duration.TotalMilliseconds}", "WRITE");
        return Task.WhenAll(masters.Select(master => At(master.Location).ExecuteAsync(pause, cancellationToken)));
    }

    /// <summary>Fences servers, so that none of them takes writes as a master.</summary>
    /// <exception cref="ChangedServersException">A server's role has changed since the server was found.</exception>
    public Task FenceAsync(IEnumerable<FoundServer> servers, CancellationToken cancellationToken) =>
        Task.WhenAll(servers.Select(server => FenceServerAsync(server, cancellationToken)));

    /// <summary>Restores the settings that the servers had before the fence, and ends their pause.</summary>
    /// <returns>The servers that may still have the fence, because they are unreachable.</returns>
    public async Task<IReadOnlyList<OldServer>> LiftAsync(
        IEnumerable<OldServer> servers, CancellationToken cancellationToken)
    {
        var fenced = servers.Where(server => server.Settings is not null);
        return await FindFailuresAsync(fenced, server => TryLiftAsync(server, cancellationToken));
    }

    /// <summary>Fences a server, whatever its role is.</summary>
    public Task SetFenceAsync(OldServer server, CancellationToken cancellationToken) =>
        At(server.Location).ExecuteAsync(SetCommands(fence), cancellationToken);

    /// <summary>Lets the servers that have a writable config file store their settings there.</summary>
    /// <returns>The servers that are unreachable.</returns>
    public Task<List<OldServer>> RewriteConfigAsync(
        IEnumerable<OldServer> servers, CancellationToken cancellationToken) =>
        TrySendAsync(servers, _ => [Create("CONFIG", "REWRITE")], cancellationToken);

    /// <summary>Finds the masters that had the fence and take writes again, and the servers that don't answer.
    /// </summary>
    public async Task<(List<OldServer> Writable, List<OldServer> Unreachable)> FindWritableAsync(
        IEnumerable<OldServer> servers, CancellationToken cancellationToken)
    {
        var fenced = servers.Where(server => server.Settings is not null).ToList();
        var isWritable = new ConcurrentDictionary<OldServer, bool>();
        var unreachable = await FindFailuresAsync(fenced, async server =>
        {
            isWritable[server] = await IsWritableAsync(server, cancellationToken);
            return true;
        });
        return ([.. fenced.Where(isWritable.GetValueOrDefault)], unreachable);
    }

    /// <summary>Counts the keys without an expiry time.</summary>
    public async Task<long> CountPersistentKeysAsync(Installation source, CancellationToken cancellationToken)
    {
        var infos = await Task.WhenAll(
            source.Masters.Select(master => At(master.Location).InfoAsync("keyspace", cancellationToken)));
        return infos.Sum(info => info.PersistentKeyCount);
    }

    /// <summary>Leaves the files of fenced servers so that the servers can start again with all their keys.</summary>
    /// <returns>The servers for which that has failed.</returns>
    public async Task<List<OldServer>> PrepareStopAsync(
        IReadOnlyList<OldServer> servers, TimeProvider time, CancellationToken cancellationToken)
    {
        var unsaved = await FindFailuresAsync(
            servers.Where(server => server.Watches is null),
            server => OldServerState.TrySaveAsync(At(server.Location), time, cancellationToken));

        // The scripts of charts read the master from sentinel.conf, and don't start without one.
        var withoutMaster = await FindFailuresAsync(servers.Where(server => server.Watches is not null), async old =>
        {
            await RestoreAsync(old, keepsRoles: false, cancellationToken);
            return true;
        });
        return [.. unsaved, .. withoutMaster];
    }

    /// <summary>Gives a server its recorded role and settings, apart from the fence.</summary>
    /// <returns>Whether the server had to be changed.</returns>
    public async Task<bool> RestoreAsync(OldServer before, bool keepsRoles, CancellationToken cancellationToken)
    {
        var server = At(before.Location);
        var now = await OldServerState.ReadAsync(server, before, cancellationToken);
        var planner = new ServerRestorePlanner(access.Login?.User, access.Login?.Password, keepsRoles);
        var commands = planner.Plan(before, now);
        foreach (var words in commands)
            await server.ExecuteAsync(Create(words), cancellationToken);
        return commands.Count > 0;
    }

    /// <summary>The server at a location. It is connected when it gets its first command.</summary>
    public KeyServer At(ServerLocation location) =>
        new($"{location}", (commands, cancellationToken) => SendAsync(location, [.. commands], cancellationToken));

    /// <summary>Disconnects the clients of Sentinels. The Sentinels forget the master, so no failover starts.</summary>
    /// <returns>The Sentinels that are unreachable.</returns>
    public async Task<List<OldServer>> CloseSentinelsAsync(
        IEnumerable<OldServer> servers, CancellationToken cancellationToken)
    {
        var sentinels = servers.Where(server => server.Watches is not null).ToList();
        var unreachable = await TrySendAsync(
            sentinels, sentinel => [Create("SENTINEL", "REMOVE", sentinel.Watches!), .. s_killAllClients],
            cancellationToken);
        await Task.Delay(sentinels.Count == 0 ? TimeSpan.Zero : s_reconnectTime, cancellationToken);
        return unreachable;
    }

    /// <summary>Closes the connections of all clients once. A server that is unreachable is left out.</summary>
    public Task DisconnectClientsAsync(IEnumerable<OldServer> servers, CancellationToken cancellationToken) =>
        TrySendAsync(servers, _ => s_killAllClients, cancellationToken);

    /// <summary>Makes the writers of masters query Sentinels again. They can still connect, and get errors.</summary>
    /// <returns>The masters that are unreachable.</returns>
    public Task<List<OldServer>> DisconnectWritersAsync(
        IEnumerable<OldServer> servers, CancellationToken cancellationToken)
    {
        var masters = servers.Where(server => server.IsMaster);
        return TrySendAsync(masters, _ => [s_killNormalClients, s_unpause], cancellationToken);
    }

    /// <summary>
    /// Disconnects all clients, as far as the servers allow it, including clients that remember a server's address.
    /// Members of a cluster forget all slots, so that clients connect to their first address again.
    /// </summary>
    /// <returns>The servers that are unreachable.</returns>
    public async Task<List<OldServer>> CloseAsync(IReadOnlyList<OldServer> servers, CancellationToken cancellationToken)
    {
        var unreachable = await CloseSentinelsAsync(servers, cancellationToken);

        // A gossip message that is on its way can give a member some slots back, so they are dropped twice.
        var members = servers.Where(server => server.Slots is not null);
        for (var round = 0; round < 2; round++)
        {
            var failed = await FindFailuresAsync(members.Except(unreachable), DropSlotsAsync);
            unreachable.AddRange(failed);
        }

        var dataServers = servers.Except(unreachable).Where(server => server.Watches is null);
        var notClosed = await TrySendAsync(dataServers, CloseCommands, cancellationToken);
        unreachable.AddRange(notClosed);
        return unreachable;

        async Task<bool> DropSlotsAsync(OldServer member)
        {
            var replies = await SendAsync(member.Location, [Create("CLUSTER", "SLOTS")], cancellationToken);
            var slots = replies[0].Items.SelectMany(SlotsInRange).Select(slot => $"{slot}").ToList();
            if (slots.Count > 0)
                await SendAsync(member.Location, [Create(["CLUSTER", "DELSLOTS", .. slots])], cancellationToken);
            return true;
        }
    }

    /// <summary>Asks the clients of a cluster to read the slot map from their first address again.</summary>
    public async Task RequestRefreshAsync(IEnumerable<OldServer> members, CancellationToken cancellationToken)
    {
        // One member is enough, because it passes the message on to the others.
        foreach (var member in members)
        {
            var unreachable = await TrySendAsync([member], _ => [s_requestRefresh], cancellationToken);
            if (unreachable.Count == 0)
                return;
        }
    }

    /// <returns>For each member that answers, how many commands it has refused so far.</returns>
    public async Task<IReadOnlyDictionary<OldServer, long>> CountRefusalsAsync(
        IEnumerable<OldServer> members, CancellationToken cancellationToken)
    {
        var counts = new ConcurrentDictionary<OldServer, long>();
        await FindFailuresAsync(members, async member =>
        {
            var replies = await SendAsync(member.Location, [Create("INFO", "errorstats")], cancellationToken);
            var info = InfoText.Parse(replies[0].Text);
            counts[member] = info.Errors("CLUSTERDOWN") + info.Errors("NOREPLICAS");
            return true;
        });
        return counts;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values.Where(connection => connection.IsCompletedSuccessfully))
            await (await connection).DisposeAsync();
    }

    /// <summary>Parses replies whose first two answer <see cref="s_readFence"/>; null if CONFIG is blocked.</summary>
    private static WriteFence? ParseFence(RespValue[] replies)
    {
        if (replies is not [{ Items: [_, var replicas] }, { Items: [_, var lag] }, ..])
            return null;
        return new WriteFence((int)replicas.Integer, (int)lag.Integer);
    }

    /// <summary>Reads an entry of CLUSTER SLOTS, which begins with the first and the last slot.</summary>
    private static IEnumerable<int> SlotsInRange(RespValue range)
    {
        var first = (int)range.Items[0].Integer;
        var last = (int)range.Items[1].Integer;
        return Enumerable.Range(first, last - first + 1);
    }

    private async Task<OldServer> ReadServerAsync(
        Installation source, FoundServer server, CancellationToken cancellationToken)
    {
        var settings = ParseFence(await SendAsync(server.Location, s_readFence, cancellationToken));

        // The fence of another takeover was refused earlier. This takeover's fence is only still there if it couldn't
        // be lifted.
        if (settings == fence)
            settings = WriteFence.None;
        var pod = access.Directory.Pod(server.Location);
        var known = new OldServer(server.Location, settings, server.Watches, pod?.Owner?.Uid, server.Marker)
        {
            IsMaster = server.IsMaster,
            Hides = source.MasterName is not null && access.Directory.MayClose(server.Location),
            Workload = pod?.Workload.Name,
            PodUid = pod?.Uid,
            Pvcs = pod?.Pvcs ?? [],
        };
        return await OldServerState.ReadAsync(At(server.Location), known, cancellationToken);
    }

    private async Task FenceServerAsync(FoundServer server, CancellationToken cancellationToken)
    {
        var settings = ParseFence(await SendAsync(server.Location, s_readFence, cancellationToken));
        if (IsForeignFence(settings))
            throw new IOException($"another takeover has fenced {server.Location}");

        RespCommand[] commands = [.. SetCommands(fence), Create("INFO", "replication")];
        var replies = await At(server.Location).ExecuteAsync(commands, cancellationToken);
        if (InfoText.Parse(replies[^1].Text).Text("role") != server.Info.Text("role"))
            throw new ChangedServersException($"{server.Location} has another role now");
    }

    private async Task<bool> TryLiftAsync(OldServer server, CancellationToken cancellationToken)
    {
        var settings = ParseFence(await SendAsync(server.Location, s_readFence, cancellationToken));
        if (settings is null)
            return false;

        // The value of min-replicas-max-lag identifies this takeover's fence, so it is set first and restored last.
        var commands = new List<RespCommand>();
        if (settings.Lag == fence.Lag)
            commands.AddRange(Enumerable.Reverse(SetCommands(server.Settings!)));
        if (!IsForeignFence(settings))
            commands.Add(s_unpause);
        await At(server.Location).ExecuteAsync(commands, cancellationToken);
        return true;
    }

    private async Task<bool> IsWritableAsync(OldServer server, CancellationToken cancellationToken)
    {
        RespCommand[] commands = [.. s_readFence, Create("INFO", "replication"), ServerMarker.Takeover.Read];
        var replies = await SendAsync(server.Location, commands, cancellationToken);
        if (ParseFence(replies) is not { IsClosed: false })
            return false;

        // A server with another marker has since become the target of a later takeover, so it is meant to accept
        // writes.
        var isMaster = InfoText.Parse(replies[2].Text).Text("role") == "master";
        return isMaster && ServerMarker.TextOf(replies[3]) == server.Marker;
    }

    private bool IsForeignFence(WriteFence? settings) => settings is { IsClosed: true } && settings != fence;

    /// <summary>The commands that fence a server for good, and disconnect its clients.</summary>
    private RespCommand[] CloseCommands(OldServer server) =>
    [
        .. SetCommands(fence),
        Create("CONFIG", "REWRITE"),
        server.Hides ? Create("CONFIG", "SET", "bind", "127.0.0.1") : Create("PING"),
        .. s_killAllClients,
        s_unpause,
    ];

    /// <summary>One CONFIG SET for each setting, because Redis 6.2 accepts only one setting in a command.</summary>
    private static RespCommand[] SetCommands(WriteFence settings) =>
    [
        Create("CONFIG", "SET", LagSetting, settings.Lag.ToString(CultureInfo.InvariantCulture)),
        Create("CONFIG", "SET", ReplicasSetting, settings.Replicas.ToString(CultureInfo.InvariantCulture)),
    ];

    /// <summary>
    /// Runs an action at all servers. Returns the servers for which it gives false, or that are unreachable.
    /// </summary>
    private static async Task<List<OldServer>> FindFailuresAsync(
        IEnumerable<OldServer> servers, Func<OldServer, Task<bool>> action)
    {
        var results = await Task.WhenAll(servers.Select(async server =>
        {
            try
            {
                return await action(server) ? null : server;
            }
            catch (Exception exception) when (exception.IsRequestFailure() || exception is FormatException)
            {
                return server;
            }
        }));
        return [.. results.OfType<OldServer>()];
    }

    /// <summary>Sends commands that a server may refuse. Returns the servers that are unreachable.</summary>
    private Task<List<OldServer>> TrySendAsync(
        IEnumerable<OldServer> servers, Func<OldServer, RespCommand[]> commands, CancellationToken cancellationToken)
    {
        return FindFailuresAsync(servers, async server =>
        {
            await SendAsync(server.Location, commands(server), cancellationToken);
            return true;
        });
    }

    private async Task<RespValue[]> SendAsync(
        ServerLocation location, RespCommand[] commands, CancellationToken cancellationToken)
    {
        Task<RespConnection>? connecting;
        lock (_connections)
            connecting = _connections.GetValueOrDefault(location);
        if (connecting is not { IsCompletedSuccessfully: true } || !(await connecting).IsOpen)
        {
            connecting = access.ConnectAsync(location, cancellationToken);
            lock (_connections)
                _connections[location] = connecting;
        }

        var connection = await connecting;
        return await connection.ExecuteManyAsync(commands, s_replyTimeout, cancellationToken);
    }
}

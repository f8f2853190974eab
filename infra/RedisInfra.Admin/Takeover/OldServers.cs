using System.Collections.Concurrent;
using System.Globalization;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Model.Servers.WriteFence;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Admin.Takeover;

/// <summary>Stops the writes at the source, and lets them in again or sends its clients away.</summary>
internal sealed class OldServers(ServerAccess access, WriteFence fence) : IAsyncDisposable
{
    private static readonly TimeSpan s_answerTime = TimeSpan.FromSeconds(10);

    /// <summary>Clients should have reached the new Sentinels when they lose the master.</summary>
    private static readonly TimeSpan s_reconnecting = TimeSpan.FromMilliseconds(100);

    private static readonly RespCommand s_unpause = Create("CLIENT", "UNPAUSE");

    /// <summary>StackExchange.Redis listens to this channel, and refreshes its topology after each message.</summary>
    private static readonly RespCommand s_requestRefresh = Create("PUBLISH", "__Booksleeve_MasterChanged", "*");

    private static readonly RespCommand[] s_kill =
        [Create("CLIENT", "KILL", "TYPE", "normal"), Create("CLIENT", "KILL", "TYPE", "pubsub")];

    private readonly Dictionary<ServerLocation, Task<RespConnection>> _connections = [];

    private static RespCommand[] Question => [Create("CONFIG", "GET", ReplicasSetting), Create("CONFIG", "GET", LagSetting)];

    /// <returns>The settings of a server; null if it blocks CONFIG.</returns>
    public static async Task<WriteFence?> ReadFenceAsync(RespConnection connection, CancellationToken token) =>
        FenceIn(await connection.ExecuteManyAsync(Question, s_answerTime, token));

    /// <summary>Connects to all, and reads what is needed to lift the fence later.</summary>
    public async Task<IReadOnlyList<OldServer>> ReadAsync(Installation source, CancellationToken token) =>
        await Task.WhenAll(source.Servers.Select(async server =>
        {
            var settings = FenceIn(await SendAsync(server.Location, Question, token));
            return new OldServer(
                server.Location,
                // That of another takeover is refused before. Ours is only left if it couldn't be lifted.
                settings == fence ? WriteFence.None : settings,
                server.Watches, access.Directory.OwnerOf(server.Location), server.Marker)
            {
                Slots = server.Node?.Slots.ToString(),
                IsMaster = server.IsMaster,
                Hides = source.MasterName is not null && access.Directory.MayClose(server.Location),
            };
        }));

    /// <summary>Lets writers wait. The fence would give them errors, also during a pause.</summary>
    public Task PauseAsync(IEnumerable<FoundServer> masters, TimeSpan time, CancellationToken token) =>
        Task.WhenAll(masters.Select(master =>
            ExecuteAsync(master.Location, [Create("CLIENT", "PAUSE", $"{(long)time.TotalMilliseconds}", "WRITE")], token)));

    /// <summary>Fences servers, so that none of them takes writes as a master.</summary>
    /// <exception cref="ChangedServersException">One has another role than it had when it was found.</exception>
    public Task FenceAsync(IEnumerable<FoundServer> servers, CancellationToken token) =>
        Task.WhenAll(servers.Select(async server =>
        {
            if (FenceIn(await SendAsync(server.Location, Question, token)) is { IsClosed: true } other && other != fence)
                throw new IOException($"another takeover has fenced {server.Location}");
            var replies = await ExecuteAsync(server.Location, [.. Set(fence), Create("INFO", "replication")], token);
            if (InfoText.Parse(replies[^1].Text).Text("role") != server.Info.Text("role"))
                throw new ChangedServersException($"{server.Location} has another role now");
        }));

    /// <returns>The servers that may still have the fence, because they can't be asked.</returns>
    public async Task<IReadOnlyList<OldServer>> LiftAsync(IEnumerable<OldServer> servers, CancellationToken token) =>
        await FailedAsync(servers.Where(server => server.Settings is not null), async server =>
        {
            // The first of the two settings already marks it as ours.
            var found = FenceIn(await SendAsync(server.Location, Question, token));
            if (found is null)
                return false;
            RespCommand[] commands =
            [
                .. found.Lag == fence.Lag ? Set(server.Settings!).Reverse() : [],
                .. found.IsClosed && found != fence ? [] : new[] { s_unpause },
            ];
            return await ExecuteAsync(server.Location, commands, token) is not null;
        });

    /// <summary>The masters that answer, had the fence, and take writes again.</summary>
    public async Task<IReadOnlyList<OldServer>> WritableAsync(IEnumerable<OldServer> servers, CancellationToken token)
    {
        var asked = servers.Where(server => server.Settings is not null).ToList();
        var others = await FailedAsync(asked, async server =>
        {
            var replies = await SendAsync(
                server.Location, [.. Question, Create("INFO", "replication"), ServerMarker.Takeover.Read], token);
            // With another note, it has taken over our keys in turn.
            return FenceIn(replies) is { IsClosed: false } && InfoText.Parse(replies[2].Text).Text("role") == "master"
                && ServerMarker.TextOf(replies[3]) == server.Marker;
        });
        return [.. asked.Except(others)];
    }

    /// <summary>Sends the clients of Sentinels away. These forget the master, so they start no failover.</summary>
    /// <returns>Those that can't be asked.</returns>
    public async Task<List<OldServer>> CloseSentinelsAsync(IEnumerable<OldServer> servers, CancellationToken token)
    {
        var sentinels = servers.Where(one => one.Watches is not null).ToList();
        var silent = await TryAsync(sentinels, one => [Create("SENTINEL", "REMOVE", one.Watches!), .. s_kill], token);
        await Task.Delay(sentinels is [] ? TimeSpan.Zero : s_reconnecting, token);
        return silent;
    }

    /// <summary>Makes the writers of masters ask Sentinels again. They can still connect, and get errors.</summary>
    /// <returns>The masters that can't be asked.</returns>
    public Task<List<OldServer>> DisconnectWritersAsync(IEnumerable<OldServer> servers, CancellationToken token) =>
        TryAsync(servers.Where(one => one.IsMaster), _ => [s_kill[0], s_unpause], token);

    /// <summary>
    /// Sends all clients away, as far as the servers allow it, also those that remember the address of a server.
    /// Members of a cluster forget all slots, so that clients ask their first address again.
    /// </summary>
    /// <returns>The servers that can't be asked.</returns>
    public async Task<List<OldServer>> CloseAsync(IReadOnlyList<OldServer> servers, CancellationToken token)
    {
        var silent = await CloseSentinelsAsync(servers, token);
        var members = servers.Where(one => one.Slots is not null);
        // A message that is on its way can give a member some slots back.
        for (var round = 0; round < 2; round++)
            silent.AddRange(await FailedAsync(members.Except(silent), DropSlotsAsync));
        silent.AddRange(await TryAsync(
            servers.Except(silent).Where(one => one.Watches is null),
            one =>
            [
                .. Set(fence), Create("CONFIG", "REWRITE"),
                one.Hides ? Create("CONFIG", "SET", "bind", "127.0.0.1") : Create("PING"), .. s_kill, s_unpause,
            ],
            token));
        return silent;

        async Task<bool> DropSlotsAsync(OldServer member)
        {
            string[] slots =
            [
                .. from range in (await SendAsync(member.Location, [Create("CLUSTER", "SLOTS")], token))[0].Items
                   let first = (int)range.Items[0].Integer
                   from slot in Enumerable.Range(first, (int)range.Items[1].Integer - first + 1)
                   select $"{slot}",
            ];
            return slots is [] || await SendAsync(member.Location, [Create(["CLUSTER", "DELSLOTS", .. slots])], token) is [_];
        }
    }

    /// <summary>Asks the clients of a cluster to read the slot map from their first address again.</summary>
    public async Task RequestRefreshAsync(IEnumerable<OldServer> members, CancellationToken cancellationToken)
    {
        // One member is enough, because it passes the message on to the others.
        foreach (var member in members)
        {
            var unreachable = await TryAsync([member], _ => [s_requestRefresh], cancellationToken);
            if (unreachable.Count == 0)
                return;
        }
    }

    /// <returns>For each member that answers, how many commands it has refused with CLUSTERDOWN so far.</returns>
    public async Task<IReadOnlyDictionary<OldServer, long>> CountRefusalsAsync(
        IEnumerable<OldServer> members, CancellationToken cancellationToken)
    {
        var counts = new ConcurrentDictionary<OldServer, long>();
        await FailedAsync(members, async member =>
        {
            var replies = await SendAsync(member.Location, [Create("INFO", "errorstats")], cancellationToken);
            counts[member] = InfoText.Parse(replies[0].Text).Errors("CLUSTERDOWN");
            return true;
        });
        return counts;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values.Where(connection => connection.IsCompletedSuccessfully))
            await (await connection).DisposeAsync();
    }

    private static WriteFence? FenceIn(RespValue[] replies) =>
        replies is [{ Items: [_, var replicas] }, { Items: [_, var lag] }, ..]
            ? new((int)replicas.Integer, (int)lag.Integer) : null;

    /// <summary>Redis 6.2 takes one setting at a time.</summary>
    private static RespCommand[] Set(WriteFence settings) =>
    [
        Create("CONFIG", "SET", LagSetting, settings.Lag.ToString(CultureInfo.InvariantCulture)),
        Create("CONFIG", "SET", ReplicasSetting, settings.Replicas.ToString(CultureInfo.InvariantCulture)),
    ];

    /// <summary>The servers for which an action gives false, or which can't be asked.</summary>
    private static async Task<List<OldServer>> FailedAsync(
        IEnumerable<OldServer> servers, Func<OldServer, Task<bool>> act)
    {
        var results = await Task.WhenAll(servers.Select(async server =>
        {
            try
            {
                return await act(server) ? null : server;
            }
            catch (Exception exception) when (exception.IsRequestFailure() || exception is FormatException)
            {
                return server;
            }
        }));
        return [.. results.OfType<OldServer>()];
    }

    /// <summary>Sends commands that a server may refuse.</summary>
    private Task<List<OldServer>> TryAsync(
        IEnumerable<OldServer> servers, Func<OldServer, RespCommand[]> commands, CancellationToken token) =>
        FailedAsync(servers, async one => await SendAsync(one.Location, commands(one), token) is [_, ..]);

    private Task<RespValue[]> ExecuteAsync(ServerLocation place, RespCommand[] commands, CancellationToken token) =>
        new KeyServer($"{place}", (_, limit) => SendAsync(place, commands, limit)).ExecuteAsync(commands, token);

    private async Task<RespValue[]> SendAsync(ServerLocation place, RespCommand[] commands, CancellationToken token)
    {
        Task<RespConnection>? opened;
        lock (_connections)
            opened = _connections.GetValueOrDefault(place);
        if (opened is not { IsCompletedSuccessfully: true } || !(await opened).IsOpen)
        {
            opened = access.ConnectAsync(place, token);
            lock (_connections)
                _connections[place] = opened;
        }

        return await (await opened).ExecuteManyAsync(commands, s_answerTime, token);
    }
}

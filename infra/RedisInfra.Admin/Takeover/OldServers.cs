using System.Globalization;
using RedisInfra.Admin.Copying;
using RedisInfra.Admin.Resp;
using RedisInfra.Admin.Twemproxy;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using static RedisInfra.Admin.Resp.RespCommand;
using static RedisInfra.Model.Takeover.WriteFence;

namespace RedisInfra.Admin.Takeover;

/// <summary>Stops the writes at the source, and lets them in again or sends its clients away.</summary>
internal sealed class OldServers(ServerAccess access, WriteFence fence) : IAsyncDisposable
{
    private static readonly TimeSpan s_answerTime = TimeSpan.FromSeconds(10);

    /// <summary>Clients should have reached the new Sentinels when they lose the master.</summary>
    private static readonly TimeSpan s_reconnecting = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<ServerPlace, Task<RespConnection>> _connections = [];

    private static RespCommand[] Question => [Of("CONFIG", "GET", ReplicasSetting), Of("CONFIG", "GET", LagSetting)];

    /// <returns>The settings of a server; null if it blocks CONFIG.</returns>
    public static async Task<WriteFence?> ReadFenceAsync(RespConnection connection, CancellationToken token) =>
        FenceIn(await connection.ExecuteManyAsync(Question, s_answerTime, token));

    /// <summary>Connects to all, and reads what is needed to lift the fence later.</summary>
    public async Task<IReadOnlyList<OldServer>> ReadAsync(Installation source, CancellationToken token) =>
        await Task.WhenAll(source.Servers.Select(async server =>
        {
            var settings = FenceIn(await SendAsync(server.Place, Question, token));
            return new OldServer(
                server.Place,
                // That of another takeover is refused before. Ours is only left if it couldn't be lifted.
                settings == fence ? WriteFence.None : settings,
                server.Watches, access.Directory.OwnerOf(server.Place), server.Note, server.Node is not null);
        }));

    /// <summary>Lets writers wait. The fence would give them errors, also during a pause.</summary>
    public Task PauseAsync(IEnumerable<FoundServer> masters, TimeSpan time, CancellationToken token) =>
        Task.WhenAll(masters.Select(master =>
            ExecuteAsync(master.Place, [Of("CLIENT", "PAUSE", $"{(long)time.TotalMilliseconds}", "WRITE")], token)));

    /// <summary>Fences servers, so that none of them takes writes as a master.</summary>
    /// <exception cref="ChangedServersException">One has another role than it had when it was found.</exception>
    public Task FenceAsync(IEnumerable<FoundServer> servers, CancellationToken token) =>
        Task.WhenAll(servers.Select(async server =>
        {
            if (FenceIn(await SendAsync(server.Place, Question, token)) is { IsClosed: true } other && other != fence)
                throw new IOException($"another takeover has fenced {server.Place}");
            var replies = await ExecuteAsync(server.Place, [.. Set(fence), Of("INFO", "replication")], token);
            if (InfoText.Parse(replies[^1].Text).Text("role") != server.Info.Text("role"))
                throw new ChangedServersException($"{server.Place} has another role now");
        }));

    /// <returns>The servers that may still have the fence, because they can't be asked.</returns>
    public async Task<IReadOnlyList<OldServer>> LiftAsync(IEnumerable<OldServer> servers, CancellationToken token) =>
        await FailedAsync(servers.Where(server => server.Settings is not null), async server =>
        {
            // The first of the two settings already marks it as ours.
            var found = FenceIn(await SendAsync(server.Place, Question, token));
            RespCommand[] commands =
            [
                .. found?.Lag == fence.Lag ? Set(server.Settings!).Reverse() : [],
                .. found is { IsClosed: true } && found != fence ? [] : new[] { Of("CLIENT", "UNPAUSE") },
            ];
            return await ExecuteAsync(server.Place, commands, token) is not null;
        });

    /// <summary>The masters that answer, had the fence, and take writes again.</summary>
    public async Task<IReadOnlyList<OldServer>> WritableAsync(IEnumerable<OldServer> servers, CancellationToken token)
    {
        var asked = servers.Where(server => server.Settings is not null).ToList();
        var others = await FailedAsync(asked, async server =>
        {
            var replies = await SendAsync(
                server.Place, [.. Question, Of("INFO", "replication"), ServerNote.Takeover.Read], token);
            // With another note, it has taken over our keys in turn.
            return FenceIn(replies) is { IsClosed: false } && InfoText.Parse(replies[2].Text).Text("role") == "master"
                && ServerNote.TextOf(replies[3]) == server.Note;
        });
        return [.. asked.Except(others)];
    }

    /// <summary>
    /// Sends the clients away, as far as the servers allow it, also those that remember the address of a server.
    /// Sentinels forget the master first, so that they start no failover. Members of a cluster forget all slots, so
    /// that clients ask their first address again. Other pods only listen on loopback from now on.
    /// </summary>
    /// <returns>The servers that can't be asked.</returns>
    public async Task<IReadOnlyList<OldServer>> CloseAsync(IReadOnlyList<OldServer> servers, CancellationToken token)
    {
        RespCommand[] kill = [Of("CLIENT", "KILL", "TYPE", "normal"), Of("CLIENT", "KILL", "TYPE", "pubsub")];
        var silent = await TryAsync(
            one => one.Watches is not null, one => [Of("SENTINEL", "REMOVE", one.Watches!), .. kill]);
        await Task.Delay(servers.Any(one => one.Watches is not null) ? s_reconnecting : TimeSpan.Zero, token);
        // A message that is on its way can give a member some slots back.
        for (var round = 0; round < 2; round++)
            silent.AddRange(await FailedAsync(servers.Except(silent).Where(one => one.IsMember), DropSlotsAsync));
        silent.AddRange(await TryAsync(one => one.Watches is null && !silent.Contains(one), one =>
        [
            .. Set(fence), Of("CONFIG", "REWRITE"),
            one is { Place.IsPod: true, IsMember: false } ? Of("CONFIG", "SET", "bind", "127.0.0.1") : Of("PING"),
            .. kill, Of("CLIENT", "UNPAUSE"),
        ]));
        return silent;

        Task<List<OldServer>> TryAsync(Func<OldServer, bool> which, Func<OldServer, RespCommand[]> commands) =>
            FailedAsync(servers.Where(which), async one => await SendAsync(one.Place, commands(one), token) is [_, ..]);

        async Task<bool> DropSlotsAsync(OldServer member)
        {
            string[] slots =
            [
                .. from range in (await SendAsync(member.Place, [Of("CLUSTER", "SLOTS")], token))[0].Items
                   let first = (int)range.Items[0].Integer
                   from slot in Enumerable.Range(first, (int)range.Items[1].Integer - first + 1)
                   select $"{slot}",
            ];
            return slots is [] || await SendAsync(member.Place, [Of(["CLUSTER", "DELSLOTS", .. slots])], token) is [_];
        }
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
        Of("CONFIG", "SET", LagSetting, settings.Lag.ToString(CultureInfo.InvariantCulture)),
        Of("CONFIG", "SET", ReplicasSetting, settings.Replicas.ToString(CultureInfo.InvariantCulture)),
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
            catch (Exception exception) when (ServerAccess.IsSilence(exception))
            {
                return server;
            }
        }));
        return [.. results.OfType<OldServer>()];
    }

    private Task<RespValue[]> ExecuteAsync(ServerPlace place, RespCommand[] commands, CancellationToken token) =>
        new KeyServer($"{place}", (_, limit) => SendAsync(place, commands, limit)).ExecuteAsync(commands, token);

    private async Task<RespValue[]> SendAsync(ServerPlace place, RespCommand[] commands, CancellationToken token)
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

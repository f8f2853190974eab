using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>The agent's one connection to the server in its pod.</summary>
internal sealed class LocalServer(ServerFiles files)
{
    private const int RefreshMessages = 4;

    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_asideTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The sections of the INFO that the supervisor shares with the loops that only watch.</summary>
    private static readonly string[] s_watchedSections =
        ["server", "memory", "persistence", "replication", "keyspace", "commandstats"];

    private readonly Pod _pod = files.Pod;
    private readonly Lock _connectLock = new();
    private readonly Silence _silence = new(files.Pod.Time);
    private IRedisConnection? _connection;
    private Task<IRedisConnection>? _connecting;

    private UnixDomainSocketEndPoint Socket => new(_pod.PathOf(PodLayout.Socket));

    private Login AgentLogin => new(ServerConfiguration.AgentUser, files.State.Password);

    /// <summary>Whether a failure to connect means that nothing listens.</summary>
    public static bool IsClosed(RedisConnectionException failure) => failure.InnerException is SocketException
    {
        SocketErrorCode: SocketError.ConnectionRefused or SocketError.AddressNotAvailable,
    };

    /// <param name="includesStats">Whether the same INFO also asks for the section stats.</param>
    public async Task<ServerObservation> ObserveAsync(bool includesStats = false)
    {
        var observation = await AskAsync(includesStats);
        if (observation is not ServerObservation.Unreachable)
            _silence.End();
        return observation;
    }

    public async Task<InfoText> InfoAsync(params string[] sections) =>
        InfoText.Parse((await SendAsync(["INFO", .. sections])).Text);

    /// <summary>Asks for the same sections as <see cref="ObserveAsync"/>.</summary>
    public Task<InfoText> WatchAsync() => InfoAsync(s_watchedSections);

    public async Task<ServerVersion> ReadVersionAsync() => ServerVersion.Of(await InfoAsync("server"));

    public async Task<NodeTable> ReadNodesAsync() => NodeTable.Parse((await SendAsync("CLUSTER", "NODES")).Text);

    /// <summary>
    /// The members that have sent this server a message on a link of their own. CLUSTER NODES can't tell that: Redis
    /// counts the loading of nodes.conf as an answer of each member.
    /// </summary>
    public async Task<List<NodeId>> ReadHeardMembersAsync() =>
    [
        .. from link in (await SendAsync("CLUSTER", "LINKS")).Items
           where link.Field("direction").Text == "from"
           select NodeId.Parse(link.Field("node").Text),
    ];

    /// <summary>Whether a restore has begun to fill the server, and hasn't finished.</summary>
    public async Task<bool> HasRestoreMarkerAsync()
    {
        var replies = await SendManyAsync([ServerMarker.Restore.Read]);
        // A busy server must not seem to have no marker.
        if (replies[0].IsError)
            throw new RedisErrorException("FUNCTION LIST", replies[0].Text);
        return ServerMarker.TextOf(replies[0]) != "";
    }

    public async Task<ServerSetup> ReadSetupAsync()
    {
        var users = (await SendAsync("ACL", "LIST")).Items.Select(user => user.Text);
        var settings = await GetSettingsAsync("*");

        // A switchover and a takeover keep clients away on purpose. No update may revert that, or expect it later.
        if (files.State.AreClientsLockedOut || WriteFence.In(settings) is not null)
            settings[ServerSetup.Bind] = files.DeclaredBind;
        return new(users.ToDictionary(line => line.Split(' ')[1]), settings);
    }

    public async Task<Dictionary<string, string>> GetSettingsAsync(params string[] names)
    {
        if (files.Kind == ServerKind.Sentinel)
            return []; // A Sentinel has no CONFIG command.
        return (await SendAsync(["CONFIG", "GET", .. names])).ToFields();
    }

    /// <summary>Changes all of these settings, or none.</summary>
    public async Task SetAsync(IEnumerable<KeyValuePair<string, string>> settings)
    {
        var words = settings.SelectMany(setting => new[] { setting.Key, setting.Value }).ToList();
        if (words.Count > 0)
            await SendAsync(["CONFIG", "SET", .. words]);
    }

    public Task SetAsync(string name, string value) => SendAsync("CONFIG", "SET", name, value);

    /// <exception cref="RedisErrorException">The server answered with an error.</exception>
    /// <exception cref="RedisConnectionException">The server didn't answer.</exception>
    public async Task<RespValue> SendAsync(params string[] words)
    {
        var command = RespCommand.Create(words);
        var reply = (await SendManyAsync([command]))[0];
        return reply.IsError ? throw new RedisErrorException(command.Name, reply.Text) : reply;
    }

    /// <summary>
    /// Sends commands in one pipeline. Errors are among the replies. If the agent's user has lost the permission for
    /// some commands, the user is restored, and those commands are sent again after the others.
    /// </summary>
    public async Task<RespValue[]> SendManyAsync(RespCommand[] commands)
    {
        var replies = await (await ConnectAsync()).ExecuteManyAsync(commands);
        var denied = Enumerable.Range(0, replies.Length).Where(index => replies[index].ErrorCode == "NOPERM").ToList();
        if (denied.Count == 0)
            return replies;

        await RestoreUserAsync();
        var repeated = await (await ConnectAsync()).ExecuteManyAsync([.. denied.Select(index => commands[index])]);
        foreach (var (index, reply) in denied.Zip(repeated))
            replies[index] = reply;
        return replies;
    }

    /// <summary>
    /// Makes a replica report its offset to its master now. By itself, a replica does that once a second. The command
    /// has no reply, so it gets a connection of its own.
    /// </summary>
    public async Task AcknowledgeAsync()
    {
        var replies = await SendAsideAsync("REPLCONF GETACK *");
        if (replies?.Contains("-NOPERM", StringComparison.Ordinal) is true)
            await RestoreUserAsync();
    }

    /// <summary>
    /// Tells StackExchange.Redis to ask the addresses in its configuration for their roles. A pause of writes holds
    /// this command back, so it gets a connection of its own.
    /// </summary>
    public async Task AskClientsToRefreshAsync()
    {
        // The library ignores the message while it is refreshing for another reason, such as a redirection.
        for (var sent = 0; sent < RefreshMessages; sent++)
        {
            await SendAsideAsync($"PUBLISH {PodLayout.RefreshChannel} *");
            await Task.Delay(s_refreshInterval, _pod.Time);
        }
    }

    public Task<RespValue[]> CloseClientsAsync(IEnumerable<long> ids) =>
        SendManyAsync([.. ids.Select(id => RespCommand.Create("CLIENT", "KILL", "ID", $"{id}"))]);

    /// <summary>
    /// The lines of CLIENT LIST. They are read one by one on a connection of their own, because the whole list of a
    /// busy server wouldn't fit into the agent's memory.
    /// </summary>
    /// <exception cref="IOException">The server hasn't sent the whole list.</exception>
    public async IAsyncEnumerable<string> ListClientsAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var stream = await _pod.Network.ConnectAsync(Socket, cancellationToken);
        var commands = $"AUTH {ServerConfiguration.AgentUser} {files.State.Password}\r\nCLIENT LIST\r\nQUIT\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(commands), cancellationToken);
        using var reader = new StreamReader(stream);
        var hasListBegun = false;
        while (await reader.ReadLineAsync(cancellationToken) is { } line)
        {
            if (hasListBegun && line == "+OK")
                yield break;
            if (!line.StartsWith("id=", StringComparison.Ordinal))
                continue;
            hasListBegun = true;
            yield return line;
        }

        throw new IOException("the server doesn't list its clients");
    }

    /// <summary>Opens another connection, which the server counts and refuses like any new client.</summary>
    public Task<IRedisConnection> ConnectAsNewClientAsync(CancellationToken cancellationToken) =>
        _pod.Network.ConnectToRedisAsync(Socket, "the server", AgentLogin, tls: null, cancellationToken);

    /// <summary>Sends an inline command on a new connection.</summary>
    /// <returns>All replies as the server has sent them; null if the server hasn't answered.</returns>
    private Task<string?> SendAsideAsync(string command)
    {
        var commands = $"AUTH {ServerConfiguration.AgentUser} {files.State.Password}\r\n{command}\r\nQUIT\r\n";
        return Requests.TryAsync<string>(
            _pod.Time, s_asideTimeout, async deadline => await _pod.Network.ExchangeAsync(Socket, commands, deadline));
    }

    private async Task<ServerObservation> AskAsync(bool includesStats)
    {
        var wasConnected = _connection is { IsOpen: true };
        try
        {
            var sections = includesStats ? [.. s_watchedSections, "stats"] : s_watchedSections;
            return new ServerObservation.Answering(await InfoAsync(sections));
        }
        catch (RedisErrorException refusal)
        {
            return new ServerObservation.Refusing(refusal.Error);
        }
        catch (RedisConnectionException failure) when (IsClosed(failure))
        {
            return ObserveProcess();
        }
        catch (RedisConnectionException failure)
            when (failure.Failure is ConnectionFailure.TimedOut or ConnectionFailure.Connect)
        {
            _silence.Continue(async token => await _pod.Network.ExchangeAsync(Socket, "QUIT\r\n", token));
            return new ServerObservation.Unreachable(
                _silence.Duration, IsSaving: HasOpenFile(".rdb") ?? true, HasAofOpen: HasOpenFile(".aof") ?? false);
        }
        catch (RedisConnectionException) when (wasConnected)
        {
            return await AskAsync(includesStats);
        }
        catch (RedisConnectionException failure)
        {
            // A server with too many clients closes new connections, sometimes before its error can be read.
            return files.IsServerRunning
                ? new ServerObservation.Refusing(failure.ServerError ?? ServerPlanner.TooManyClients)
                : new ServerObservation.Closed();
        }
    }

    private ServerObservation ObserveProcess()
    {
        // The gate is checked before the process, because a server that passes the gate meanwhile must not look absent.
        if (FindWaitingServer() is { } waiting)
            return new ServerObservation.Waiting(waiting);
        return files.IsServerRunning ? new ServerObservation.Closed() : new ServerObservation.Absent();
    }

    /// <summary>
    /// Finds the server that waits at the gate; null if there is none. A server keeps its original command line until
    /// it has read its configuration, and then replaces the command line with its process title.
    /// </summary>
    private ServerProcess? FindWaitingServer()
    {
        var config = _pod.PathOf(PodLayout.Config);
        var waiting = _pod.Processes.List().FirstOrDefault(process => process.Arguments is [.., var program, var last]
            && program.EndsWith("-server", StringComparison.Ordinal) && last == config);
        return waiting is null ? null : _pod.Processes.Find(waiting.Id);
    }

    private bool? HasOpenFile(string extension) =>
        files.State.Process is { } process ? _pod.Processes.HasOpenFile(process, extension) : null;

    /// <summary>Callers share an attempt. In a queue, their timeouts would add up while the server hangs.</summary>
    private Task<IRedisConnection> ConnectAsync()
    {
        lock (_connectLock)
        {
            if (_connecting is { IsCompleted: false })
                return _connecting;
            if (_connection is { IsOpen: true })
                return Task.FromResult(_connection);
            _connecting = ReconnectAsync();
            return _connecting;
        }
    }

    private async Task<IRedisConnection> ReconnectAsync()
    {
        try
        {
            _connection = await OpenAsync(AgentLogin);
        }
        catch (RedisErrorException refusal) when (refusal.Code == "WRONGPASS")
        {
            await RestoreUserAsync();
            _connection = await OpenAsync(AgentLogin);
        }

        await _connection.ExecuteManyAsync([RespCommand.Create("CLIENT", "NO-EVICT", "on")]);
        return _connection;
    }

    /// <summary>
    /// Recreates the agent's ACL user, which applications with all ACL permissions can change or delete.
    /// </summary>
    private async Task RestoreUserAsync()
    {
        await using var admin = await OpenAsync(files.AdminLogin);
        await admin.ExecuteAsync(RespCommand.Create(files.Configure(files.State).SetAgentUser));
        _pod.Log.Write("restore-user", $"somebody has changed the user {ServerConfiguration.AgentUser}");
    }

    private Task<IRedisConnection> OpenAsync(Login login) =>
        _pod.Network.ConnectToRedisAsync(Socket, "the server", login, tls: null, CancellationToken.None);
}

/// <param name="AskedAt">A timestamp from before the question was sent.</param>
internal sealed record TimedInfo(InfoText Info, long AskedAt);

using System.Net.Sockets;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>The agent's one connection to the server in its pod.</summary>
internal sealed class LocalServer(Pod pod)
{
    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(5);
    private readonly SemaphoreSlim _connecting = new(1, 1);
    private RespConnection? _connection;
    private long? _silentSince;

    /// <summary>Whether a failure to connect means that nothing listens.</summary>
    public static bool IsClosed(RedisConnectionException failure) => failure.InnerException is SocketException
    {
        SocketErrorCode: SocketError.ConnectionRefused or SocketError.AddressNotAvailable,
    };

    public async Task<ServerObservation> LookAsync()
    {
        var wasConnected = _connection is { IsOpen: true };
        var since = _silentSince ?? TimeProvider.System.GetTimestamp();
        _silentSince = null;
        try
        {
            return new ServerObservation.Answering(await InfoAsync("persistence"));
        }
        catch (RedisErrorException refusal)
        {
            return new ServerObservation.Refusing(refusal.Error);
        }
        catch (RedisConnectionException failure) when (IsClosed(failure))
        {
            // In this order, because a server that passes the gate meanwhile must not look absent.
            return Processes.FindWaiting(Pod.PathOf(PodLayout.Config)) is { } waiting
                ? new ServerObservation.Waiting(waiting)
                : Processes.Runs(pod.State.Process) ? new ServerObservation.Closed() : new ServerObservation.Absent();
        }
        catch (RedisConnectionException failure) when (failure.Failure is not
            (ConnectionFailure.TimedOut or ConnectionFailure.Connect))
        {
            // A server with too many clients closes new connections, sometimes before its error can be read.
            return wasConnected ? await LookAsync() : Processes.Runs(pod.State.Process)
                ? new ServerObservation.Refusing(ServerPlanner.TooManyClients) : new ServerObservation.Closed();
        }
        catch (RedisConnectionException)
        {
            _silentSince = since;
            return new ServerObservation.Silent(
                TimeProvider.System.GetElapsedTime(since),
                IsSaving: Processes.HasOpen(pod.State.Process, ".rdb") ?? true,
                HasLogOpen: Processes.HasOpen(pod.State.Process, ".aof") ?? false);
        }
    }

    public async Task<InfoText> InfoAsync(string section) => InfoText.Parse((await SendAsync("INFO", section)).Text);

    public async Task<ServerSetup> ReadSetupAsync() => new(
        (await SendAsync("ACL", "LIST")).Items.ToDictionary(user => user.Text.Split(' ')[1], user => user.Text),
        await SettingsAsync("*"));

    public async Task<Dictionary<string, string>> SettingsAsync(params string[] names)
    {
        var settings = new Dictionary<string, string>();
        if (pod.Kind == ServerKind.Sentinel)
            return settings; // It has no CONFIG.
        foreach (var pair in (await SendAsync(["CONFIG", "GET", .. names])).Items.Chunk(2))
            settings[pair[0].Text] = pair[1].Text;
        return settings;
    }

    /// <summary>Changes all of these settings, or none.</summary>
    public Task SetAsync(IEnumerable<KeyValuePair<string, string>> settings) =>
        settings.SelectMany(one => new[] { one.Key, one.Value }).ToList() is [_, ..] words
            ? SendAsync(["CONFIG", "SET", .. words]) : Task.CompletedTask;

    /// <exception cref="RedisErrorException">The server answered with an error.</exception>
    /// <exception cref="RedisConnectionException">It didn't answer.</exception>
    public async Task<RespValue> SendAsync(params string[] words)
    {
        var connection = await ConnectAsync();
        try
        {
            return await connection.ExecuteAsync(RespCommand.Of(words));
        }
        catch (RedisErrorException refusal) when (refusal.Code == "NOPERM")
        {
            await RestoreUserAsync();
            return await (await ConnectAsync()).ExecuteAsync(RespCommand.Of(words));
        }
    }

    /// <summary>
    /// Sends commands at once. Errors are among the replies. Commands that the agent's user has lost the permission for
    /// are sent again after the others, when the user is restored.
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
    /// Makes a replica tell its master what it has. By itself, it does that once a second. The command has no reply,
    /// so it gets a connection of its own.
    /// </summary>
    public async Task AcknowledgeAsync()
    {
        var commands = $"AUTH {ServerConfiguration.AgentUser} {pod.State.Password}\r\nREPLCONF GETACK *\r\nQUIT\r\n";
        var replies = await Network.OrNullAsync<string>(s_answerWithin, async token =>
            await Network.ExchangeAsync(Network.ConnectAsync(Pod.PathOf(PodLayout.Socket), token), commands, token));
        if (replies?.Contains("-NOPERM", StringComparison.Ordinal) is true)
            await RestoreUserAsync();
    }

    private async Task<RespConnection> ConnectAsync()
    {
        await _connecting.WaitAsync();
        try
        {
            if (_connection is { IsOpen: true })
                return _connection;
            try
            {
                _connection = await OpenAsync(ServerConfiguration.AgentUser, pod.State.Password);
            }
            catch (RedisErrorException refusal) when (refusal.Code == "WRONGPASS")
            {
                await RestoreUserAsync();
                _connection = await OpenAsync(ServerConfiguration.AgentUser, pod.State.Password);
            }

            await _connection.ExecuteManyAsync([RespCommand.Of("CLIENT", "NO-EVICT", "on")]);
            return _connection;
        }
        finally
        {
            _connecting.Release();
        }
    }

    /// <summary>Applications that may do everything can also change or delete the agent's user.</summary>
    private async Task RestoreUserAsync()
    {
        await using var admin = await OpenAsync(PodLayout.AdminUser, pod.Access.AdminPassword);
        await admin.ExecuteAsync(RespCommand.Of(pod.Configure(pod.State).SetAgentUser));
        Log.Write("restore-user", $"somebody has changed the user {ServerConfiguration.AgentUser}");
    }

    private Task<RespConnection> OpenAsync(string user, string password) => RespConnection.ConnectAsync(new()
    {
        Name = "the server",
        User = user,
        Password = password,
        ConnectTimeout = s_answerWithin,
        CommandTimeout = s_answerWithin,
        Connect = async token =>
            new NetworkStream(await Network.ConnectAsync(Pod.PathOf(PodLayout.Socket), token), ownsSocket: true),
    });
}

namespace RedisInfra.Admin.Zookeeper;

/// <summary>
/// A connection to one server of an ensemble in ZooKeeper's protocol, for one request at a time.
/// <see cref="DisposeAsync"/> closes it; its session continues until it expires or <see cref="EndSessionAsync"/> ends
/// it.
/// </summary>
internal sealed class ZookeeperConnection : IAsyncDisposable
{
    private const int KeyBytes = 16;
    private const int AuthXid = -4;
    private readonly Stream _stream;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private int _xid;

    private ZookeeperConnection(Stream stream, TimeSpan timeout, TimeProvider time)
    {
        _stream = stream;
        _timeout = timeout;
        _time = time;
    }

    /// <summary>The session in its present state.</summary>
    public ZookeeperSession Session { get; private set; } = new(0, ReadOnlyMemory<byte>.Empty, 0);

    /// <summary>Starts or continues a session.</summary>
    /// <param name="stream">A stream to a server's client port; it is closed with the connection.</param>
    /// <param name="session">The session to continue; null for a new one.</param>
    /// <param name="sessionTimeout">The time without requests after which the session expires.</param>
    /// <param name="timeout">The timeout of each request.</param>
    /// <exception cref="IOException">The server accepts no clients now.</exception>
    /// <exception cref="ZookeeperException">The session has expired.</exception>
    public static async Task<ZookeeperConnection> OpenAsync(
        Stream stream, ZookeeperSession? session, TimeSpan sessionTimeout, TimeSpan timeout, TimeProvider time,
        CancellationToken cancellationToken)
    {
        var connection = new ZookeeperConnection(stream, timeout, time);
        try
        {
            await connection.BeginAsync(session, sessionTimeout, cancellationToken);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>Authenticates as a user with all permissions.</summary>
    public async Task SignInAsync(string user, string password, CancellationToken cancellationToken)
    {
        var packet = new JuteWriter().Int(AuthXid).Int((int)ZookeeperRequest.Auth).Int(0).Text("digest")
            .Text($"{user}:{password}");
        await RequestAsync(AuthXid, ZookeeperRequest.Auth, packet, cancellationToken);
    }

    /// <summary>Reads the data of a znode.</summary>
    public async Task<string> ReadAsync(string path, CancellationToken cancellationToken)
    {
        var reply = await SendAsync(
            ZookeeperRequest.GetData, writer => writer.Text(path).Flag(false), cancellationToken);
        return reply.Text();
    }

    /// <summary>
    /// Changes the voters if the configuration still has the given version; returns the new configuration.
    /// </summary>
    public async Task<string> ReconfigureAsync(
        string? joining, string? leaving, long version, CancellationToken cancellationToken)
    {
        var reply = await SendAsync(ZookeeperRequest.Reconfigure, writer => writer.Text(joining).Text(leaving)
            .Text(null).Long(version), cancellationToken);
        return reply.Text();
    }

    /// <summary>Ends the session; its ephemeral nodes are deleted at once.</summary>
    public async Task EndSessionAsync(CancellationToken cancellationToken) =>
        await SendAsync(ZookeeperRequest.CloseSession, _ => { }, cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _stream.DisposeAsync();

    private async Task BeginAsync(
        ZookeeperSession? session, TimeSpan sessionTimeout, CancellationToken cancellationToken)
    {
        var packet = new JuteWriter()
            .Int(0) // The version of the protocol.
            .Long(session?.LastZxid ?? 0)
            .Int((int)sessionTimeout.TotalMilliseconds)
            .Long(session?.Id ?? 0)
            .Bytes(session?.Key ?? new byte[KeyBytes])
            .Flag(false); // A read-only server isn't accepted.
        var reply = await ExchangeAsync(packet, xid: null, cancellationToken);
        reply.Int(); // The version of the protocol.
        var grantedTimeoutMs = reply.Int();
        var id = reply.Long();
        if (grantedTimeoutMs <= 0 || id == 0)
            throw new ZookeeperException("the session", ZookeeperError.SessionExpired);
        Session = new ZookeeperSession(id, reply.Bytes(), session?.LastZxid ?? 0);
    }

    /// <summary>Sends a request and returns the reply.</summary>
    internal Task<JuteReader> SendAsync(
        ZookeeperRequest request, Action<JuteWriter> body, CancellationToken cancellationToken)
    {
        var xid = ++_xid;
        var packet = new JuteWriter().Int(xid).Int((int)request);
        body(packet);
        return RequestAsync(xid, request, packet, cancellationToken);
    }

    private async Task<JuteReader> RequestAsync(
        int xid, ZookeeperRequest request, JuteWriter packet, CancellationToken cancellationToken)
    {
        var reply = await ExchangeAsync(packet, xid, cancellationToken);
        var zxid = reply.Long();
        if (zxid > Session.LastZxid)
            Session = Session with { LastZxid = zxid };
        var error = (ZookeeperError)reply.Int();
        if (error != ZookeeperError.Ok)
            throw new ZookeeperException(request.ToString(), error);
        return reply;
    }

    /// <param name="xid">The number with which the reply begins; null for the handshake, which has none.</param>
    private async Task<JuteReader> ExchangeAsync(JuteWriter packet, int? xid, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(_timeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            await _stream.WriteAsync(packet.ToPacket(), linked.Token);
            await _stream.FlushAsync(linked.Token);
            var reply = await JuteReader.ReceiveAsync(_stream, linked.Token);
            // Skips notifications of watches, which aren't used here.
            while (xid is not null && reply.Int() != xid)
                reply = await JuteReader.ReceiveAsync(_stream, linked.Token);
            return reply;
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"ZooKeeper didn't answer within {_timeout.TotalSeconds:0.#} s", exception);
        }
    }
}

/// <summary>The requests of ZooKeeper's protocol that are used here; the numbers are ZooDefs.OpCode's.</summary>
internal enum ZookeeperRequest
{
    GetData = 4,
    Reconfigure = 16,
    Auth = 100,
    CloseSession = -11,
}

/// <summary>A session. It outlives connections and can be continued at any server until it expires.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Key">The secret that proves its ownership.</param>
/// <param name="LastZxid">The last change that the client has seen. Servers with older data refuse the client.</param>
internal sealed record ZookeeperSession(long Id, ReadOnlyMemory<byte> Key, long LastZxid);

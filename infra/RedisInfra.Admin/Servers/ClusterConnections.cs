using System.Collections.Concurrent;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>Connections to members, opened when needed and reopened when lost.</summary>
public sealed class ClusterConnections(IMemberConnector connector, ClusterAccess access, TimeProvider? time = null)
    : INodes, IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Entry> _entries = new();
    private long _lastNumber;

    /// <summary>The way to open streams to members.</summary>
    public IMemberConnector Connector { get; } = connector;

    /// <summary>Credentials and timeouts.</summary>
    public ClusterAccess Access { get; } = access;

    /// <summary>The clock for timeouts.</summary>
    public TimeProvider Time { get; } = time ?? TimeProvider.System;

    /// <inheritdoc/>
    public async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        var connection = options.Connection is { } number
            ? GetByNumber(member, number)
            : await GetAsync(member, cancellationToken);
        return await connection.ExecuteManyAsync(commands, options.Timeout, cancellationToken);
    }

    /// <inheritdoc/>
    public async Task<NamedConnection> SetConnectionNameAsync(
        Member member, string name, CancellationToken cancellationToken)
    {
        var entry = EntryFor(member);
        await entry.Opening.WaitAsync(cancellationToken);
        try
        {
            var connection = await OpenAsync(entry, member, cancellationToken);
            if (entry.Name.Length == 0)
            {
                var replies = await connection.ExecuteManyAsync([SetNameCommand(name)], cancellationToken);
                entry.Name = name;
                entry.Refusal = replies[0].IsError ? replies[0].Text : null;
            }
            return new NamedConnection(entry.Number, entry.Name, entry.Refusal);
        }
        finally
        {
            entry.Opening.Release();
        }
    }

    /// <inheritdoc/>
    public async Task ClearConnectionNameAsync(Member member, string name, CancellationToken cancellationToken)
    {
        var entry = EntryFor(member);
        await entry.Opening.WaitAsync(cancellationToken);
        try
        {
            if (entry.Name != name)
                return;
            entry.Name = "";
            if (entry.Connection is { IsOpen: true } open)
                await open.ExecuteManyAsync([SetNameCommand("")], cancellationToken);
        }
        finally
        {
            entry.Opening.Release();
        }
    }

    /// <inheritdoc/>
    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        Connector.GossipIpAsync(member, cancellationToken);

    /// <summary>Closes all connections.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var entry in _entries.Values)
        {
            if (entry.Connection is { } connection)
                await connection.DisposeAsync();
        }
        _entries.Clear();
    }

    /// <summary>The member's open connection. A new connection is opened if there is none, or if it was lost.</summary>
    private async Task<RespConnection> GetAsync(Member member, CancellationToken cancellationToken)
    {
        var entry = EntryFor(member);
        await entry.Opening.WaitAsync(cancellationToken);
        try
        {
            return await OpenAsync(entry, member, cancellationToken);
        }
        finally
        {
            entry.Opening.Release();
        }
    }

    private Entry EntryFor(Member member) => _entries.GetOrAdd(member.Name, _ => new Entry());

    /// <summary>Opens a connection; only the holder of the entry's semaphore may call it.</summary>
    private async Task<RespConnection> OpenAsync(Entry entry, Member member, CancellationToken cancellationToken)
    {
        if (entry.Connection is { IsOpen: true } open)
            return open;
        if (entry.Connection is { } lost)
            await lost.DisposeAsync();
        entry.Connection = null;
        entry.Name = "";
        entry.Connection = await RespConnection.ConnectAsync(CreateOptions(member), cancellationToken);
        entry.Number = Interlocked.Increment(ref _lastNumber);
        return entry.Connection;
    }

    /// <summary>The connection with this number. Throws if it is no longer the member's current connection.</summary>
    private RespConnection GetByNumber(Member member, long number)
    {
        var entry = EntryFor(member);
        if (entry.Number != number || entry.Connection is not { } connection)
            throw new RedisConnectionException(ConnectionFailure.Closed, $"the connection to {member.Name} was lost");
        return connection;
    }

    private static RespCommand SetNameCommand(string name) => RespCommand.Create("CLIENT", "SETNAME", name);

    private RespConnectionOptions CreateOptions(Member member) => new()
    {
        Name = member.Name,
        Host = member.Host,
        Connect = timeout => Connector.ConnectAsync(member, timeout),
        Tls = Access.Tls,
        User = Access.User,
        Password = Access.Password,
        FallbackLogin = Access.FallbackLogin,
        ConnectTimeout = Access.ConnectTimeout,
        CommandTimeout = Access.CommandTimeout,
        Time = Time,
    };

    /// <summary>Holds one connection to a member, and the connections that replace it.</summary>
    private sealed class Entry
    {
        public SemaphoreSlim Opening { get; } = new(1, 1);

        public RespConnection? Connection { get; set; }

        /// <summary>The connection's unique number, which tells it apart from earlier connections.</summary>
        public long Number { get; set; }

        /// <summary>The connection's name at the server; "" for none.</summary>
        public string Name { get; set; } = "";

        /// <summary>The server's error if it refused the name.</summary>
        public string? Refusal { get; set; }
    }
}

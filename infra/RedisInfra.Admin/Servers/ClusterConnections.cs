using System.Collections.Concurrent;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>Connections to members, opened when needed and reopened when lost.</summary>
public sealed class ClusterConnections(IMemberConnector reach, ClusterAccess access, TimeProvider? time = null)
    : INodes, IAsyncDisposable
{
    private readonly ConcurrentDictionary<(string Member, bool Aside), Slot> _slots = new();
    private long _opened;

    /// <summary>The way to open streams to members.</summary>
    public IMemberConnector Reach { get; } = reach;

    /// <summary>Credentials and timeouts.</summary>
    public ClusterAccess Access { get; } = access;

    /// <summary>The clock for timeouts.</summary>
    public TimeProvider Time { get; } = time ?? TimeProvider.System;

    /// <summary>The member's connection; a new one if there is none or it was lost.</summary>
    /// <exception cref="RedisConnectionException">The member can't be reached.</exception>
    /// <exception cref="RedisErrorException">The member refused the password or the user.</exception>
    public Task<RespConnection> GetAsync(Member member, CancellationToken cancellationToken) =>
        GetAsync(member, aside: false, cancellationToken);

    /// <inheritdoc/>
    public async Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken)
    {
        var connection = options.Connection is { } number ? Same(member, number)
            : await GetAsync(member, options.Aside, cancellationToken);
        return await connection.ExecuteManyAsync(commands, options.Timeout, cancellationToken);
    }

    /// <inheritdoc/>
    public async Task<NamedConnection> NameAsync(Member member, string name, CancellationToken cancellationToken)
    {
        var slot = SlotOf(member, aside: false);
        await slot.Opening.WaitAsync(cancellationToken);
        try
        {
            var connection = await OpenAsync(slot, member, cancellationToken);
            if (slot.Name.Length == 0)
            {
                var replies = await connection.ExecuteManyAsync([Naming(name)], cancellationToken);
                (slot.Name, slot.Refusal) = (name, replies[0].IsError ? replies[0].Text : null);
            }
            return new NamedConnection(slot.Number, slot.Name, slot.Refusal);
        }
        finally
        {
            slot.Opening.Release();
        }
    }

    /// <inheritdoc/>
    public async Task UnnameAsync(Member member, string name, CancellationToken cancellationToken)
    {
        var slot = SlotOf(member, aside: false);
        await slot.Opening.WaitAsync(cancellationToken);
        try
        {
            if (slot.Name != name)
                return;
            slot.Name = "";
            if (slot.Connection is { IsOpen: true } open)
                await open.ExecuteManyAsync([Naming("")], cancellationToken);
        }
        finally
        {
            slot.Opening.Release();
        }
    }

    /// <inheritdoc/>
    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        Reach.GossipIpAsync(member, cancellationToken);

    /// <summary>Closes all connections.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var slot in _slots.Values)
        {
            if (slot.Connection is { } connection)
                await connection.DisposeAsync();
        }
        _slots.Clear();
    }

    private async Task<RespConnection> GetAsync(Member member, bool aside, CancellationToken cancellationToken)
    {
        var slot = SlotOf(member, aside);
        await slot.Opening.WaitAsync(cancellationToken);
        try
        {
            return await OpenAsync(slot, member, cancellationToken);
        }
        finally
        {
            slot.Opening.Release();
        }
    }

    private Slot SlotOf(Member member, bool aside) => _slots.GetOrAdd((member.Name, aside), _ => new Slot());

    /// <summary>Opens a connection; only the holder of the slot's semaphore may call it.</summary>
    private async Task<RespConnection> OpenAsync(Slot slot, Member member, CancellationToken cancellationToken)
    {
        if (slot.Connection is { IsOpen: true } open)
            return open;
        if (slot.Connection is { } lost)
            await lost.DisposeAsync();
        slot.Connection = null;
        slot.Name = "";
        slot.Connection = await RespConnection.ConnectAsync(Options(member), cancellationToken);
        slot.Number = Interlocked.Increment(ref _opened);
        return slot.Connection;
    }

    /// <summary>The connection with this number, if it is still the member's present one.</summary>
    private RespConnection Same(Member member, long number)
    {
        var slot = SlotOf(member, aside: false);
        return slot.Number == number && slot.Connection is { } connection ? connection
            : throw new RedisConnectionException(
                ConnectionFailure.Closed, $"the connection to {member.Name} was lost");
    }

    private static RespCommand Naming(string name) => RespCommand.Create("CLIENT", "SETNAME", name);

    private RespConnectionOptions Options(Member member) => new()
    {
        Name = member.Name,
        Host = member.Host,
        Connect = token => Reach.ConnectAsync(member, token),
        Tls = Access.Tls,
        User = Access.User,
        Password = Access.Password,
        Other = Access.Other,
        ConnectTimeout = Access.ConnectTimeout,
        CommandTimeout = Access.CommandTimeout,
        Time = Time,
    };

    private sealed class Slot
    {
        public SemaphoreSlim Opening { get; } = new(1, 1);

        public RespConnection? Connection { get; set; }

        /// <summary>The connection's unique number, which tells it from earlier ones.</summary>
        public long Number { get; set; }

        /// <summary>Its name at the server; "" for none.</summary>
        public string Name { get; set; } = "";

        /// <summary>The server's error if it refused the name.</summary>
        public string? Refusal { get; set; }
    }
}

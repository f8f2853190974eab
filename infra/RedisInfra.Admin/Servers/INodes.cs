using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Sends commands to Redis servers, such as the members of a cluster. The real implementation uses connections; the
/// tests' simulator answers by itself.
/// </summary>
public interface INodes
{
    /// <summary>The clock for all timeouts and pauses.</summary>
    TimeProvider Time { get; }

    /// <summary>
    /// Credentials and timeouts. Servers that connect to each other (MIGRATE) need the credentials too.
    /// </summary>
    ClusterAccess Access { get; }

    /// <summary>
    /// Sends commands in one pipeline and returns their replies in order; errors are returned as values.
    /// </summary>
    /// <exception cref="RedisConnectionException">Not all replies arrived in time. The commands may have been
    /// executed.</exception>
    /// <exception cref="RedisErrorException">Authentication failed.</exception>
    Task<RespValue[]> SendAsync(
        Member member, IReadOnlyList<RespCommand> commands, SendOptions options, CancellationToken cancellationToken);

    /// <summary>
    /// Names the main connection to the member with CLIENT SETNAME, and opens that connection if necessary. A
    /// connection that already has a name keeps it. The locks for moving slots and keys rely on these names: runs find
    /// each other in CLIENT LIST.
    /// </summary>
    /// <exception cref="RedisConnectionException">The member can't be reached.</exception>
    /// <exception cref="RedisErrorException">Authentication failed.</exception>
    Task<NamedConnection> SetConnectionNameAsync(Member member, string name, CancellationToken cancellationToken);

    /// <summary>
    /// Removes the name of the main connection to the member, if it has the given name. This is how a run releases its
    /// lock.
    /// </summary>
    Task ClearConnectionNameAsync(Member member, string name, CancellationToken cancellationToken);

    /// <summary>
    /// The IP at which other members reach this member; null if only the member itself knows that IP.
    /// </summary>
    ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken);
}

/// <summary>Options for sending commands.</summary>
/// <param name="Timeout">The timeout from sending to the last reply; null for the default of
/// <see cref="ClusterAccess"/>.</param>
/// <param name="Connection">The <see cref="NamedConnection.Number"/> of the only connection that may be used; null for
/// any.</param>
public readonly record struct SendOptions(TimeSpan? Timeout = null, long? Connection = null);

/// <summary>A connection to a member, and its name there (<c>CLIENT SETNAME</c>).</summary>
/// <param name="Number">A unique number: a reopened connection has a new one.</param>
/// <param name="Name">
/// The connection's current name. It differs from the requested name if the connection was already named.
/// </param>
/// <param name="Refusal">The server's error if it refused the name; otherwise null.</param>
public readonly record struct NamedConnection(long Number, string Name, string? Refusal = null);

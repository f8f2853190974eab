using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Sends commands to the nodes of a cluster. The real implementation uses connections; the tests' simulator answers by
/// itself.
/// </summary>
public interface INodes
{
    /// <summary>The clock for all timeouts and pauses.</summary>
    TimeProvider Time { get; }

    /// <summary>
    /// Credentials and timeouts; nodes that connect to each other (MIGRATE) need the credentials, too.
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
    /// Names the member's main connection, which is opened if there is none. An existing name is kept.
    /// </summary>
    /// <exception cref="RedisConnectionException">The member can't be reached.</exception>
    /// <exception cref="RedisErrorException">Authentication failed.</exception>
    Task<NamedConnection> NameAsync(Member member, string name, CancellationToken cancellationToken);

    /// <summary>Removes the name of the member's connection, if it has this one.</summary>
    Task UnnameAsync(Member member, string name, CancellationToken cancellationToken);

    /// <summary>The IP at which other nodes reach it, or null if only the node knows it.</summary>
    ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken);
}

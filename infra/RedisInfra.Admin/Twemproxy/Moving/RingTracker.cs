using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Receives the names of all keys that clients change at a server. If its connection is lost, changes may be missed, so
/// it isn't opened again in the same run.
/// </summary>
internal sealed class RingTracker : IAsyncDisposable
{
    private readonly RespConnection _connection;

    private RingTracker(RespConnection connection) => _connection = connection;

    public static async Task<RingTracker> StartAsync(
        INodes nodes, IMemberConnector reach, Member member, string name, ChangedKeys changed,
        CancellationToken cancellationToken)
    {
        var connection = await RespConnection.ConnectAsync(new RespConnectionOptions
        {
            Name = member.Name,
            Host = member.Host,
            Connect = token => reach.ConnectAsync(member, token),
            Tls = nodes.Access.Tls,
            User = nodes.Access.User,
            Password = nodes.Access.Password,
            ConnectTimeout = nodes.Access.ConnectTimeout,
            CommandTimeout = RingCommands.ReplyTimeout,
            Time = nodes.Time,
            Push = changed.Told,
        }, cancellationToken);
        var tracker = new RingTracker(connection);
        try
        {
            await connection.ExecuteAsync(cancellationToken, "CLIENT", "SETNAME", name);
            await connection.ExecuteAsync(cancellationToken, "CLIENT", "TRACKING", "ON", "BCAST");
            return tracker;
        }
        catch
        {
            await tracker.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Returns when all earlier changes have been received. The server sends the changes of a round of its event loop
    /// at the end of that round, so before the reply to the second PING, which belongs to a later round.
    /// </summary>
    public async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        await _connection.ExecuteAsync(cancellationToken, "PING");
        await _connection.ExecuteAsync(cancellationToken, "PING");
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}

using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Receives the names of all keys that clients change at a server (CLIENT TRACKING). If the connection is lost, changes
/// may be missed, so the connection isn't reopened in the same run.
/// </summary>
internal sealed class KeyTracker : IAsyncDisposable
{
    private readonly RespConnection _connection;

    private KeyTracker(RespConnection connection) => _connection = connection;

    /// <param name="connection">A new connection whose pushes go to <see cref="ChangedKeys.HandlePush"/>.</param>
    /// <param name="name">The connection's name in CLIENT LIST.</param>
    public static async Task<KeyTracker> StartAsync(
        RespConnection connection, string name, CancellationToken cancellationToken)
    {
        var tracker = new KeyTracker(connection);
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

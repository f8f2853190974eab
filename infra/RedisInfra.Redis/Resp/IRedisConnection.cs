namespace RedisInfra.Redis.Resp;

/// <summary>A connection to one server. Simulations implement it in place of <see cref="RespConnection"/>.</summary>
public interface IRedisConnection : IAsyncDisposable
{
    /// <summary>Whether commands can still be sent.</summary>
    bool IsOpen { get; }

    /// <summary>Sends commands in one pipeline and returns their replies in order, including error replies.</summary>
    /// <exception cref="RedisConnectionException">Not all replies came in time; the connection is closed.</exception>
    Task<RespValue[]> ExecuteManyAsync(
        IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken = default);

    /// <summary>Sends a command and returns its reply.</summary>
    /// <exception cref="RedisErrorException">The server answered with an error.</exception>
    /// <exception cref="RedisConnectionException">No reply, or not in time; the connection is closed.</exception>
    Task<RespValue> ExecuteAsync(RespCommand command, CancellationToken cancellationToken = default);
}

namespace RedisInfra.Redis.Resp;

/// <summary>A connection couldn't be made or was lost. Its text never holds arguments of commands.</summary>
public sealed class RedisConnectionException(ConnectionFailure failure, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public ConnectionFailure Failure { get; } = failure;

    /// <summary>The error that the server has sent before it closed the connection; null if it has sent none.</summary>
    public string? ServerError { get; init; }
}

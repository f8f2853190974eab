namespace RedisInfra.Redis.Resp;

/// <summary>A connection couldn't be made or was lost. Its text never holds arguments of commands.</summary>
public sealed class RedisConnectionException(ConnectionFailure failure, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public ConnectionFailure Failure { get; } = failure;

    /// <summary>The error that the server has sent before it closed the connection; null if it has sent none.</summary>
    public string? ServerError { get; init; }
}

/// <summary>Why a connection can't be used.</summary>
public enum ConnectionFailure
{
    /// <summary>Nothing listens at the address, or there is no route to it.</summary>
    Connect,

    /// <summary>The TLS handshake failed: the certificate or its name is wrong, or the peer doesn't use TLS.</summary>
    Tls,

    /// <summary>The connection was closed, by the peer or by this process.</summary>
    Closed,

    /// <summary>No answer within the deadline. Whether the command ran is unknown.</summary>
    TimedOut,

    /// <summary>The reply isn't RESP2, or exceeds a size limit.</summary>
    Protocol,
}

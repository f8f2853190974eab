namespace RedisInfra.Redis.Resp;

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

using System.Net.Sockets;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Redis.Resp;

/// <summary>
/// Tells failed requests apart from refusals, cancellations and bugs. After a failed request the state of the other
/// side is unknown, so a caller must never treat it as empty or as healthy.
/// </summary>
public static class FailureKinds
{
    /// <summary>Whether no answer came. A command that was sent may have run.</summary>
    public static bool IsUnreachable(this Exception exception) =>
        exception is UnreachableException or RedisConnectionException or IOException or SocketException
            or TimeoutException;

    /// <summary>Whether no answer came, or Redis answered with an error.</summary>
    public static bool IsRequestFailure(this Exception exception) =>
        exception.IsUnreachable() || exception is RedisErrorException;
}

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

    /// <summary>
    /// What went wrong, without the last full stop, for a message that quotes it as its reason. That message has a code
    /// and a remedy of its own, so the code and the remedy of a <see cref="DiagnosticException"/> are left out.
    /// </summary>
    public static string Describe(this Exception exception)
    {
        if (exception is not DiagnosticException failure)
            return exception.Message.TrimEnd('.');
        var facts = failure.Diagnostics.Select(finding => $"{finding.Where}: {finding.Text} {finding.Cause}".TrimEnd());
        return string.Join(' ', facts).TrimEnd('.');
    }
}

using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// A move stopped before its end. No key is lost, running it again continues, and the message describes the state for
/// clients.
/// </summary>
internal sealed class RingMoveStoppedException(Diagnostic state, RingMoveProgress? progress, Exception inner)
    : StoppedException([state], inner)
{
    /// <summary>The progress so far, or null if nothing had started.</summary>
    public RingMoveProgress? Progress { get; } = progress;
}

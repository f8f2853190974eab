using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Sentinel;

/// <summary>A change stopped before its end; the message describes the state and how to continue.</summary>
internal sealed class SentinelStoppedException(IReadOnlyList<Diagnostic> findings, Exception? inner = null)
    : StoppedException(findings, inner);

using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>The result of a check for held backups.</summary>
/// <param name="Hold">The finding about held backups; null if the check has found none, or has failed.</param>
/// <param name="Failure">Why it isn't known whether a backup is held; null if it is known.</param>
public sealed record HoldCheckResult(Diagnostic? Hold = null, FailureReason? Failure = null);

namespace RedisInfra.Components;

/// <summary>When a failing shard is removed from the ring, and for how long.</summary>
/// <param name="FailureLimit">The setting server_failure_limit.</param>
/// <param name="RetryTimeout">The setting server_retry_timeout.</param>
internal sealed record TwemproxyEjection(int FailureLimit, TimeSpan RetryTimeout);

namespace RedisInfra.Contract.Sentinel;

/// <summary>A Sentinel, as other Sentinels know it.</summary>
/// <param name="Host">The Sentinel's host name.</param>
/// <param name="Port">The port for other Sentinels.</param>
/// <param name="Id">The Sentinel's identity, which stays the same when its pod is replaced.</param>
public sealed record SentinelAddress(string Host, int Port, string Id);

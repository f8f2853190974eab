namespace RedisInfra.Components;

/// <summary>Which keys a full server evicts. Source: redis.io, "Key eviction".</summary>
public enum RedisMaxMemoryPolicy
{
    /// <summary>Writes fail, and no key is evicted.</summary>
    NoEviction,

    /// <summary>Evicts the least recently used keys.</summary>
    AllKeysLru,

    /// <summary>Evicts the least frequently used keys.</summary>
    AllKeysLfu,

    /// <summary>Evicts random keys.</summary>
    AllKeysRandom,

    /// <summary>Evicts the least recently used keys that have a TTL.</summary>
    VolatileLru,

    /// <summary>Evicts the least frequently used keys that have a TTL.</summary>
    VolatileLfu,

    /// <summary>Evicts random keys that have a TTL.</summary>
    VolatileRandom,

    /// <summary>Evicts the keys that expire soonest.</summary>
    VolatileTtl,
}

internal static class MaxMemoryPolicies
{
    /// <summary>The name in redis.conf and in stack files, such as allkeys-lru.</summary>
    public static string Word(this RedisMaxMemoryPolicy policy) =>
        $"{policy}".Replace("AllKeys", "allkeys-").Replace("Volatile", "volatile-").ToLowerInvariant();
}

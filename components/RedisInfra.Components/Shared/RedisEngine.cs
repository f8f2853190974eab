namespace RedisInfra.Components;

/// <summary>The product that servers and Sentinels run.</summary>
public enum RedisEngine
{
    /// <summary>Redis 7.0 or newer.</summary>
    Redis,

    /// <summary>Valkey 7.2 or newer.</summary>
    Valkey,
}

namespace RedisInfra.Components;

/// <summary>The method that selects a shard by the hash of a key.</summary>
public enum TwemproxyDistribution
{
    /// <summary>A ring of points. If a shard is added or removed, only its part of the keys moves.</summary>
    Ketama,

    /// <summary>The hash modulo the sum of the weights. If a shard is added or removed, nearly all keys move.</summary>
    Modula,
}

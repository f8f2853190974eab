namespace RedisInfra.Components;

/// <summary>What the shards of a <see cref="RedisCluster"/> have in equal parts.</summary>
public enum RedisBalance
{
    /// <summary>
    /// The number of slots, within 1. When shards are added or removed, the slots that move are chosen by their bytes.
    /// </summary>
    Slots,

    /// <summary>
    /// The memory of the keys. Shards may own different numbers of slots, and every update corrects an imbalance of
    /// over 10 %.
    /// </summary>
    Bytes,
}

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>What is kept even among the shards of a Redis Cluster.</summary>
public enum SlotBalance
{
    /// <summary>The number of slots. Bytes only decide which slots move.</summary>
    Slots,

    /// <summary>The memory of the keys. Shards may own different numbers of slots.</summary>
    Bytes,
}

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The data of one slot at its owner.</summary>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Their MEMORY USAGE in bytes, estimated from a sample.</param>
public readonly record struct SlotLoad(long Keys, long Bytes)
{
    /// <summary>The memory that the owner needs for the slot beyond its keys, mostly for hash tables.</summary>
    public long OverheadBytes { get; init; }
}

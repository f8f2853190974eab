namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Constants for planning.</summary>
internal static class RebalanceDefaults
{
    /// <summary>
    /// The cost of one more range of slots, as a number of bytes to move instead: every node gossips and stores ranges,
    /// and clients read them. It is small enough to avoid a hot slot, and large enough not to split ranges for small
    /// differences.
    /// </summary>
    public const long RangePriceBytes = 64 * 1024;

    /// <summary>
    /// With much data, the differences between slots are larger. So a range costs at least the bytes that a source
    /// gives away, divided by this number.
    /// </summary>
    public const int RangePriceParts = 64;

    /// <summary>The imbalance of a shard's fill that is left alone, in percent of an even share.</summary>
    public const int FillTolerancePercent = 10;

    /// <summary>Up to this many slots, 1 % of all, move without a look at the fill, unless shards come or go.</summary>
    public const int FewSlots = 164;

    /// <summary>The cost in bytes of a slot with a key that is too big to move, so that others are chosen.</summary>
    public const long TooBigBytes = 1L << 50;

    /// <summary>
    /// A member that is blocked for its whole node timeout is failed over. So moving one key may only take the timeout
    /// divided by this number.
    /// </summary>
    public const int NodeTimeoutParts = 4;
}

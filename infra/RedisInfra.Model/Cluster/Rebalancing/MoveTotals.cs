namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The sums of several moves.</summary>
/// <param name="Slots">Number of slots.</param>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Estimated number of bytes.</param>
public readonly record struct MoveTotals(int Slots, long Keys, long Bytes)
{
    /// <summary>Adds up moves.</summary>
    public static MoveTotals From(IEnumerable<SlotMove> moves) => moves.Aggregate(new MoveTotals(), (sum, move) =>
        new MoveTotals(sum.Slots + move.Slots.Count, sum.Keys + move.Keys, sum.Bytes + move.Bytes));
}

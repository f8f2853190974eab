namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A move in a <see cref="PlanDocument"/>.</summary>
/// <param name="From">The name of the source.</param>
/// <param name="To">The name of the destination.</param>
/// <param name="Slots">The slots: <c>0-5460,10923</c>.</param>
/// <param name="SlotCount">Number of slots.</param>
/// <param name="Keys">Number of keys in them.</param>
/// <param name="Bytes">Memory of these keys, in bytes.</param>
public sealed record MoveItem(
    string From, string To, string Slots, int SlotCount, long Keys, long Bytes, string Reason)
{
    /// <summary>Converts a move.</summary>
    public static MoveItem Create(SlotMove move) => new(move.From.Name, move.To.Name, move.Slots.ToString(),
        move.Slots.Count, move.Keys, move.Bytes, move.Reason);
}

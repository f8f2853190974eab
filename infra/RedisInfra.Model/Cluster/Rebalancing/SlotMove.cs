using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Slots that move from one master to another.</summary>
/// <param name="From">The present owner.</param>
/// <param name="To">The new owner.</param>
/// <param name="Keys">Number of keys in them when the plan was made.</param>
/// <param name="Bytes">Memory of these keys, in bytes.</param>
/// <param name="Reason">The reason, as a clause.</param>
public sealed record SlotMove(Member From, Member To, SlotSet Slots, long Keys, long Bytes, string Reason);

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

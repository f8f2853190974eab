using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The result of a finished move.</summary>
/// <param name="Observed">The last views of all members.</param>
/// <param name="Moves">The moves, with the real numbers of keys and bytes.</param>
/// <param name="Resumed">Number of slots that a stopped move had left open.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record RebalanceOutcome(
    ObservedCluster Observed, ImmutableArray<SlotMove> Moves, int Resumed, TimeSpan Elapsed)
{
    /// <summary>The sums of all moves.</summary>
    public MoveTotals Totals => MoveTotals.From(Moves);
}

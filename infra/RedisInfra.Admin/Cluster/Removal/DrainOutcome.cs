using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>
/// The result of a finished removal: no remaining member knows the removed members any more, and the removed members
/// own no slots and hold no keys.
/// </summary>
/// <param name="Observed">The last views of all members.</param>
/// <param name="Done">The finished steps.</param>
/// <param name="Moves">The moves of slots, with the real numbers of keys and bytes.</param>
/// <param name="Unreached">Members that don't answer, so that their disks weren't emptied.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record DrainOutcome(
    ObservedCluster Observed, ImmutableArray<RemovalStep> Done, ImmutableArray<SlotMove> Moves,
    ImmutableArray<Member> Unreached, TimeSpan Elapsed)
{
    /// <summary>The sums of all moves.</summary>
    public MoveTotals Totals => MoveTotals.From(Moves);
}

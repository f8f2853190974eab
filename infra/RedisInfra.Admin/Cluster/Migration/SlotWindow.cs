using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Slots that are moved together: opened, emptied and committed at once.</summary>
/// <param name="From">The master that owns them.</param>
/// <param name="FromId">Its id.</param>
/// <param name="To">The new owner.</param>
/// <param name="ToId">Its id.</param>
/// <param name="Slots">The slots, in order.</param>
/// <param name="BytesPerKey">The estimated size of a key, for progress.</param>
/// <param name="IsResumed">Whether a stopped move left the slots open between these two masters.</param>
internal sealed record SlotWindow(
    Member From, NodeId FromId, Member To, NodeId ToId, ImmutableArray<int> Slots, double BytesPerKey,
    bool IsResumed = false)
{
    /// <summary>The text for messages: "3 slots from 7, a-0-0 to a-1-0".</summary>
    public override string ToString() =>
        $"{(Slots.Length == 1 ? "slot" : $"{Slots.Length} slots from")} {Slots[0]}, {From.Name} to {To.Name}";
}

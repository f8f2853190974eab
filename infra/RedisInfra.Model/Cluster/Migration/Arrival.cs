using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>Slots whose keys a destination may have received, and its replicas not yet (hazard 19).</summary>
/// <param name="To">The view of the destination before it received the slots.</param>
/// <param name="Keys">The number of their keys at the source, before they moved.</param>
public sealed record Arrival(NodeView.Live To, SlotSet Slots, long Keys)
{
    /// <summary>
    /// Whether the destination has crashed or was failed over since. A manual failover waits for the replica.
    /// </summary>
    public bool IsInDoubt(ObservedCluster now)
    {
        if (now.ViewOf(To.Member) is not { } view)
            return true;

        var hasRestarted = view.RunId != To.RunId;
        var wasFailedOver = view.Self.IsReplica && view.Switchovers == To.Switchovers;
        return hasRestarted || wasFailedOver;
    }
}

using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>A step of <see cref="PodMovePlan"/>: a pod restarts so that the scheduler finds a better place.</summary>
/// <param name="Destinations">The better places. The scheduler chooses, and may choose none of them.</param>
/// <param name="Reason">Why the pod moves: "node node-a has 2 of 3 pods".</param>
public sealed record PodMove(PlacedPod Pod, ImmutableArray<Place> Destinations, string Reason)
{
    /// <summary>"cache-1 (node node-a has 2 of 3 pods)".</summary>
    public override string ToString() => $"{Pod.Name} ({Reason})";
}

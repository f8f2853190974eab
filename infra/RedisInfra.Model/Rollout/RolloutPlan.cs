using System.Collections.Immutable;

namespace RedisInfra.Model.Rollout;

/// <summary>Decides in which order pods restart. Pure.</summary>
public static class RolloutPlan
{
    /// <summary>
    /// Pods that aren't ready are first, because they serve nobody, and the new settings may correct them. Then one
    /// workload follows another. A master is the last one of its workload, so it hands over only once, and to a replica
    /// that already has the new settings.
    /// </summary>
    public static ImmutableArray<RolloutPod> Order(IEnumerable<RolloutPod> pods) =>
    [
        .. pods.OrderBy(pod => pod.IsReady).ThenBy(pod => pod.Workload).ThenBy(pod => pod.IsMaster)
            .ThenByDescending(pod => pod.Number),
    ];
}

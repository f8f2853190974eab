using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the shards of all pools, between the resources that move their keys.</summary>
internal static class PoolShards
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="auth">The password of clients.</param>
    /// <param name="restores">The restore of each pool; null if it has none.</param>
    /// <param name="neededByPods">What must exist before the pods of any shard.</param>
    /// <returns>For each ring, the resource after which its shards can serve.</returns>
    public static List<Resource> Declare(
        TwemproxyScope scope, RedisAuth auth, List<RestoreJob?> restores, Resource[] neededByPods)
    {
        var rings = new List<Resource>();
        foreach (var (ring, restore) in scope.Rings.Zip(restores))
        {
            var topology = DeclareRing(scope, ring, auth, neededByPods);
            rings.Add(restore?.DeclareImport(topology) ?? topology);
        }

        return rings;
    }

    private static Topology DeclareRing(TwemproxyScope scope, RingLayout ring, RedisAuth auth, Resource[] neededByPods)
    {
        scope.Inventory.AddGroup(ring.WorkloadName);
        var spec = RingDescription.Of(scope, ring);
        var drain = ShardActions.DeclareDrain(scope, ring.Servers, spec);
        if (ring.HasReplicas)
        {
            var sets = ReplicatedShards.Create(scope, ring, auth, drain);
            return ShardActions.DeclareTopology(scope, ring.Servers, spec, drain, [.. sets]);
        }

        var (set, rollout) = new RedisStatefulSet(scope, ring.Servers, drain, neededByPods).Workload;
        return ShardActions.DeclareTopology(scope, ring.Servers, spec, drain, [rollout], set);
    }
}

using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the shards of all rings.</summary>
internal static class ShardWorkloads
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
        var drain = new Drain(
            scope.ChildName($"{ring.Name}-drain"), RingActions.Args(scope, ring),
            scope.ProtectedChild(scope.Credentials.Secret));
        var topologyArgs = RingActions.Args(scope, ring);
        topologyArgs.ChangeId = drain.LastChangeId;
        IEnumerable<Resource> shards;
        if (ring.HasReplicas)
        {
            shards = ReplicatedShards.Create(scope, ring, auth, drain);
        }
        else
        {
            var config = ServerConfig.Declare(scope, ring.Args);
            var set = Describe(scope, ring, config);
            topologyArgs.Workloads = ServerSet.Digests([set]);
            Resource[] mounted = [config.Files, scope.Credentials.Secret, .. neededByPods];
            shards = [DeclareStatefulSet(scope, ring, set, drain, mounted)];
        }

        // The topology is protected with the component, because a pool can be removed while its component stays.
        return new Topology(
            scope.ChildName($"{ring.Name}-topology"), topologyArgs, scope.ProtectedChild([.. shards]));
    }

    /// <summary>Declares the shards of a ring without replicas, with their data check and their rollout.</summary>
    private static Rollout DeclareStatefulSet(
        TwemproxyScope scope, RingLayout ring, ServerSet set, Drain drain, Resource[] mounted)
    {
        var pool = ring.Name;
        var exports = ring.Data.Exports(
            scope, Labels.Create(scope.Name, "volume", pool: pool), ring.WorkloadName, set.Pods);
        scope.Inventory.Costs.AddShards(ring.Shards.Count, ring.Args);
        var settings = ServerConfig.CheckOf(scope, ring.Args, ring.Shards.Count);
        var dataCheck = DataCheck.Create($"{pool}-data-check", [set], settings, [drain, .. mounted, .. exports]);
        var statefulSet = set.Declare(drain, [dataCheck, .. mounted, .. exports]);
        return Rollout.Create(scope, $"{pool}-rollout", dataCheck, [set], [statefulSet], moves: null);
    }

    private static ServerSet Describe(TwemproxyScope scope, RingLayout ring, VersionedConfig config)
    {
        var selector = Labels.Selector(scope.Name, pool: ring.Name);
        var data = ring.Data;
        var pod = AgentPod.ForRedis(scope, ring.Args) with { Guard = new FolderGuard(ring.WorkloadName) };
        var server = ServerContainer.Create(scope.Args, pod.Resources, data);
        var spec = pod.Spec(TwemproxyDefaults.ShardGraceSeconds, scope.PlacementOf(selector), config, server, data);
        spec.Volumes.Add(TwemproxyUsers.ForRing(scope, ring).VolumeForServer(SystemUser.Admin));
        var template = PodBuilder.Template(scope.Args, Labels.ForPods(selector), config.Annotations(), spec);
        var pods = ring.Shards.Select(shard => shard.Pod).ToList();
        return new ServerSet(scope, ring.Name, ring.WorkloadName, selector, pods, template)
        {
            Group = ring.WorkloadName,
            Guard = pod.Guard,
            Volumes = [data],
            Persists = !ring.Args.Server.Persistence.IsNone,
        };
    }
}

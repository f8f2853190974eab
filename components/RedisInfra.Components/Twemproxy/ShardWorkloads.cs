using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the shards of all rings.</summary>
internal static class ShardWorkloads
{
    /// <param name="scope">The component's scope.</param>
    /// <param name="auth">The password of clients.</param>
    /// <param name="restores">The declared restores by pool.</param>
    /// <param name="neededByPods">What must exist before the pods of any shard.</param>
    /// <returns>For each ring, the resource after which its shards can serve.</returns>
    public static List<Resource> Declare(
        TwemproxyScope scope, RedisAuth auth, Dictionary<string, RestoreJob> restores, Resource[] neededByPods)
    {
        var rings = new List<Resource>();
        foreach (var ring in scope.Layout.Rings)
        {
            var topology = DeclareRing(scope, ring, auth, neededByPods);
            var restore = restores.GetValueOrDefault(ring.Spec.Name);
            rings.Add(restore?.DeclareImport(topology) ?? topology);
        }

        return rings;
    }

    private static Topology DeclareRing(TwemproxyScope scope, RingLayout ring, RedisAuth auth, Resource[] neededByPods)
    {
        var drain = new Drain(
            scope.ChildName($"{ring.Spec.Name}-drain"), RingActions.Args(scope, ring),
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
            var config = TwemproxyConfiguration.OfShards(scope, ring);
            var set = Describe(scope, ring, config);
            topologyArgs.Workloads = ServerSet.Digests([set]);
            Resource[] mounted = [config.Files, scope.Credentials.Secret, .. neededByPods];
            shards = [DeclareStatefulSet(scope, ring, set, drain, mounted)];
        }

        // The topology is protected with the component, because a pool can be removed while its component stays.
        return new Topology(
            scope.ChildName($"{ring.Spec.Name}-topology"), topologyArgs, scope.ProtectedChild([.. shards]));
    }

    /// <summary>Declares the shards of a ring without replicas, with their data check and their rollout.</summary>
    private static Rollout DeclareStatefulSet(
        TwemproxyScope scope, RingLayout ring, ServerSet set, Drain drain, Resource[] mounted)
    {
        var pool = ring.Spec.Name;
        var exports = scope.DataOf(ring).Exports(
            scope, Labels.Create(scope.Name, "volume", pool: pool), ring.WorkloadName, set.Pods);
        scope.Inventory.Costs.AddShards(ring.Shards.Length, scope.ArgsOf(ring));
        var settings = ServerConfig.CheckOf(scope, scope.ArgsOf(ring), ring.Shards.Length)
            .Apply(spec => spec with { IsPool = true });
        var dataCheck = DataCheck.Create($"{pool}-data-check", [set], settings, [drain, .. mounted, .. exports]);
        // The keys of an unavailable shard can't be reached, so only one shard may be unavailable.
        Workloads.Budget(
            scope, $"{pool}-budget", ring.WorkloadName, Labels.Create(scope.Name, "budget", pool: pool), set.Selector);
        var statefulSet = set.Declare(drain, [dataCheck, .. mounted, .. exports]);
        return Rollout.Create(scope, $"{pool}-rollout", dataCheck, [set], [statefulSet], moves: null);
    }

    private static ServerSet Describe(TwemproxyScope scope, RingLayout ring, VersionedConfig config)
    {
        var labels = Labels.Create(scope.Name, Labels.NodeComponent, pool: ring.Spec.Name);
        var selector = Labels.Selector(scope.Name, pool: ring.Spec.Name);
        var data = scope.DataOf(ring);
        var pod = new AgentPod(scope, scope.ArgsOf(ring).EffectiveResources)
        {
            Guard = new FolderGuard(ring.WorkloadName),
            HasMemoryGuard = ServerConfig.IsGuarded(scope.ArgsOf(ring)),
        };
        var spec = pod.RedisSpec(
            TwemproxyDefaults.ShardGraceSeconds, scope.PlacementOf(selector), config, scope.Args, data);
        spec.Volumes.Add(TwemproxyUsers.ForRing(scope, ring).VolumeForServer(SystemUser.Admin));
        var template = PodBuilder.Template(scope.Args, labels, config.Annotations(), spec);
        var pods = ring.Shards.Select(shard => shard.Pod).ToList();
        return new ServerSet(
            scope, ring.Spec.Name, ring.WorkloadName, labels, selector, scope.Layout.ShardsName, pods, template)
        {
            Guard = pod.Guard,
            Volumes = [data],
            Persists = !ring.Spec.Persistence.IsNone,
        };
    }
}

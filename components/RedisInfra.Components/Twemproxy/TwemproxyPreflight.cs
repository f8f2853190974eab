using Pulumi;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the proxies and of all shards.</summary>
internal static class TwemproxyPreflight
{
    public static void Declare(TwemproxyScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var preflight = new PreflightBuilder(scope, options);
        preflight.Needs.Pods = $"{Labels.Instance} in ({string.Join(',', scope.Instances)})";
        preflight.Needs.ClusterDomain = args.ClusterDomain;
        preflight.Needs.MonitoringNamespace = args.Monitoring?.Namespace;
        preflight.AddSelectors(Labels.Selector(scope.Name), Labels.ProxySelector(scope.Name));
        preflight.AddImage("Image", args.Image);
        if (args.Proxy.Image is { } image)
            preflight.AddImage("Proxy.Image", image);
        preflight.AddService("Service", args.Service, scope.Name);
        preflight.AddPlacement("proxies", scope.Spec.Proxies, scope.PlacementOf(Labels.ProxySelector(scope.Name)));
        preflight.AddGroup(new(GroupKind.Proxies, scope.Layout.ProxyName, Shards: 1, scope.Spec.Proxies));
        preflight.Nfs.IsAlwaysDeclared = true;
        foreach (var ring in scope.Layout.Rings)
            AddRing(preflight, scope, ring);

        preflight.AddCertificate(args.Tls, scope.Layout.ServiceName);
        if (args.Pools.Any(pool => pool.Storage is DataStorage.Nfs))
            preflight.AddNfsVolumes();
        BackupRules.AddNeeds(preflight, args.Backups);
        foreach (var pool in args.Pools)
            RestoreRules.AddNeeds(preflight, RingValidation.Prefix(pool.Name), pool.Restore);
        preflight.Declare();
    }

    private static void AddRing(PreflightBuilder preflight, TwemproxyScope scope, RingLayout ring)
    {
        var spec = ring.Spec;
        var placement = scope.PlacementOf(Labels.Selector(scope.Name, pool: spec.Name));
        preflight.AddStorage(RingValidation.Prefix(spec.Name), spec.Storage, ImmutableKeys.StorageOf(spec.Name));
        AddFolders(preflight.Nfs, scope, ring);
        preflight.AddPlacement($"shards of pool \"{spec.Name}\"", spec.Shards, placement);
        if (!ring.HasReplicas)
        {
            preflight.AddStatefulSet(ring.WorkloadName, ring.Shards.Length);
            preflight.AddGroup(new(GroupKind.SingleServers, ring.WorkloadName, ring.Shards.Length, Copies: 1));
            return;
        }

        preflight.AddMembers(1 + scope.Layout.Rings.Max(other => other.Spec.Replicas), placement);
        preflight.AddSentinels(ReplicatedShards.Sentinels, placement);
        foreach (var shard in ring.Shards)
        {
            preflight.AddSelectors(Labels.Selector(shard.Pod), Labels.SentinelSelector(shard.Pod));
            preflight.AddGroup(ReplicatedShards.GroupOf(ring, shard));
            preflight.AddStatefulSet(shard.Pod, 1 + spec.Replicas);
            preflight.AddStatefulSet(RedisSentinelLayout.SentinelWorkload(shard.Pod), ReplicatedShards.Sentinels);
        }
    }

    private static void AddFolders(NfsCheckBuilder nfs, TwemproxyScope scope, RingLayout ring)
    {
        var shards = ring.Shards.Select(shard => shard.Pod).ToList();
        var folders = ring.HasReplicas ? ring.Shards.SelectMany(shard => ReplicatedShards.Pods(ring, shard)) : shards;
        var groups = ring.HasReplicas ? shards : [ring.WorkloadName];
        nfs.AddStorage(
            RingValidation.Prefix(ring.Spec.Name), ring.Spec.Storage, folders, scope.ArgsOf(ring).EffectiveResources,
            (ring.WorkloadName, groups), ImmutableKeys.StorageOf(ring.Spec.Name));
    }
}

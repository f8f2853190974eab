using Pulumi;
using RedisInfra.Model.Placement;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the proxies and of all shards.</summary>
internal static class TwemproxyPreflight
{
    public static void Declare(TwemproxyScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var preflight = new PreflightBuilder(scope, args.Image, args.Monitoring, options);
        preflight.Needs.Pods = $"{Labels.Instance} in ({string.Join(',', scope.Instances)})";
        preflight.AddSelectors(scope.ProxySelector);
        if (args.Proxy.EffectiveImage is { } image)
            preflight.AddImage("Proxy.Image", image);
        preflight.AddService("Service", args.Service, scope.Name);
        preflight.AddPlacement("proxies", scope.Args.Proxy.Replicas, scope.PlacementOf(scope.ProxySelector));
        preflight.AddGroup(new(GroupKind.Proxies, scope.ProxyName, Shards: 1, scope.Args.Proxy.Replicas));
        preflight.Nfs.IsAlwaysDeclared = scope.HasShards;
        foreach (var ring in scope.Rings)
            AddRing(preflight, scope, ring);

        preflight.AddCertificate(args.Tls, scope.Name);
        preflight.Declare();
    }

    private static void AddRing(PreflightBuilder preflight, TwemproxyScope scope, RingLayout ring)
    {
        var pool = ring.Args;
        var placement = scope.PlacementOf(Labels.Selector(scope.Name, pool: pool.Name));
        AddStorage(preflight, ring);
        preflight.AddPlacement($"shards of pool \"{pool.Name}\"", pool.Shards, placement);
        if (!ring.HasReplicas)
        {
            preflight.AddStatefulSet(ring.WorkloadName, ring.Shards.Count);
            preflight.AddGroup(new(GroupKind.SingleServers, ring.WorkloadName, ring.Shards.Count, Copies: 1));
            return;
        }

        preflight.AddMembers(1 + scope.Rings.Max(other => other.Args.ReplicasPerShard), placement);
        preflight.AddSentinels(ReplicatedShards.Sentinels, placement);
        foreach (var shard in ring.Shards)
        {
            preflight.AddSelectors(Labels.Selector(shard.Pod), Labels.SentinelSelector(shard.Pod));
            RedisSentinelPreflight.AddWorkloads(preflight, shard.Pod, ReplicatedShards.ArgsOf(ring.Args));
        }
    }

    private static void AddStorage(PreflightBuilder preflight, RingLayout ring)
    {
        var shards = ring.Shards.Select(shard => shard.Pod).ToList();
        var folders = ring.Shards.SelectMany(shard => shard.Hosts).Select(host => host.Split('.')[0]);
        var groups = ring.HasReplicas ? shards : [ring.WorkloadName];
        preflight.AddStorage(ring.Args, folders, (ring.WorkloadName, groups));
    }
}

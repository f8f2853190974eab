using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the component's objects.</summary>
internal static class TwemproxyPreflight
{
    public static Resource Create(TwemproxyScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var needs = PreflightBuilder.Create(
            scope, TwemproxyValidation.Where(scope.Name), args, args.Service,
            options);
        // The pods of a shard with replicas have its name as their instance label.
        var sets = scope.Layout.Rings.Where(ring => ring.HasReplicas).SelectMany(ring => ring.Shards)
            .Select(shard => shard.Pod).ToList();
        needs.Pods = $"{Labels.Instance} in ({string.Join(',', sets.Prepend(scope.Name))})";
        PreflightBuilder.AddSelectors(needs, Labels.Selector(scope.Name), Labels.ProxySelector(scope.Name));
        foreach (var set in sets)
            PreflightBuilder.AddSelectors(needs, Labels.Selector(set), Labels.SentinelSelector(set));
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightBuilder.Image("Image", args.Image));
        if (args.Proxy.Image is { } image)
            needs.Images.Add(PreflightBuilder.Image("Proxy.Image", image));
        foreach (var ring in scope.Spec.Rings)
            PreflightBuilder.AddStorage(needs, RingValidation.Prefix(ring.Name), ring.Storage);
        foreach (var ring in scope.Layout.Rings)
            AddSizes(needs, ring);
        AddPlaces("proxies", scope.Spec.Proxies, Labels.ProxySelector(scope.Name));
        foreach (var ring in scope.Spec.Rings)
            AddPlaces($"shards of pool \"{ring.Name}\"", ring.Shards, Labels.Selector(scope.Name, pool: ring.Name));
        PreflightBuilder.AddCertificate(needs, scope, args.Tls, args.ClusterDomain, scope.Layout.ServiceName);
        AddRules(needs, scope.Spec);
        BackupRules.AddNeeds(needs, args.Backups);
        foreach (var pool in args.Pools)
            RestoreRules.AddNeeds(needs, RingValidation.Prefix(pool.Name), pool.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs, options);

        void AddPlaces(string pods, int count, Dictionary<string, string> selector) =>
            PreflightBuilder.AddPlaces(needs, pods, count, scope.PlacementOf(selector));
    }

    private static void AddSizes(PreflightArgs needs, RingLayout ring)
    {
        if (!ring.HasReplicas)
        {
            PreflightBuilder.AddSize(needs, ring.WorkloadName, ring.Shards.Length);
            return;
        }

        foreach (var shard in ring.Shards)
        {
            PreflightBuilder.AddSize(needs, shard.Pod, 1 + ring.Spec.Replicas);
            PreflightBuilder.AddSize(
                needs, RedisSentinelLayout.SentinelWorkload(shard.Pod), ReplicatedShards.Sentinels);
        }
    }

    private static void AddRules(PreflightArgs needs, TwemproxySpec spec)
    {
        needs.Rules.Add(PreflightBuilder.Awaited("apps", "deployments", "statefulsets"));
        needs.Rules.Add(PreflightBuilder.Made("policy", "poddisruptionbudgets"));
        if (!spec.Rings.Any(ring => ring.Storage is RedisStorage.Nfs))
            return;
        PreflightBuilder.AddVolumes(needs);
    }
}

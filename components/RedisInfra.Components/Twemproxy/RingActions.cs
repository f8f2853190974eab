namespace RedisInfra.Components;

/// <summary>Creates the arguments of the resources that manage a ring.</summary>
internal static class RingActions
{
    public static RingArgs Args(TwemproxyScope scope, RingLayout ring)
    {
        var spec = ring.Spec;
        var args = new RingArgs
        {
            // Waits for the namespace, and therefore until all inputs are accepted.
            Pool = scope.Namespace.Apply(_ => $"{scope.Name}/{spec.Name}"),
            Hash = NutcrackerNames.Of(spec.Hash),
            Distribution = NutcrackerNames.Of(spec.Distribution),
            OnChange = spec.OnChange.ToString().ToLowerInvariant(),
            Username = SystemUser.Provider.Name,
            Password = scope.Credentials.PasswordOf(SystemUser.Provider),
            // Shards with replicas manage their own claims.
            Kubernetes = ring.HasReplicas ? scope.Kubernetes : VolumeBuilder.Access(
                scope, scope.DataOf(ring).ClaimLabels, spec.Storage),
            Proxies = Labels.Text(Labels.ProxySelector(scope.Name)),
        };
        if (spec.HashTag is { } tag)
            args.HashTag = tag;
        foreach (var shard in ring.Shards)
        {
            args.Servers.Add(scope.Domain.Apply(domain => NutcrackerConfig.Server(ring, shard, domain)));
            if (ring.HasReplicas)
                args.Members.Add(shard.Pod, ReplicatedShards.Members(scope, ring, shard));
        }

        return args;
    }
}

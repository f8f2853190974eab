using Pulumi;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares shards with replicas. Each is a <see cref="RedisSentinel"/> with the shard's name and without proxies.
/// </summary>
internal static class ReplicatedShards
{
    /// <summary>The number of Sentinels of each shard.</summary>
    public const int Sentinels = SentinelDefaults.Sentinels;

    public static IEnumerable<Resource> Create(
        TwemproxyScope scope, RingLayout ring, RedisAuth auth, Drain drain)
    {
        List<Resource> shards = [.. ring.Shards.Select(shard => new RedisSentinel(
            shard.Pod, Args(scope, ring, auth, drain),
            new ComponentResourceOptions { Parent = scope.Component, Protect = false }))];
        scope.Children.AddRange(shards);
        return shards;
    }

    /// <summary>The servers of a shard: "host:port,host:port".</summary>
    public static Output<string> Members(TwemproxyScope scope, RingLayout ring, RingShard shard) =>
        scope.NamespaceDomain.Apply(domain =>
            string.Join(',', Hosts(ring, shard).Select(host => $"{host}.{domain}:{ServerDefaults.Port}")));

    /// <summary>Their names within the namespace.</summary>
    public static IEnumerable<string> Hosts(RingLayout ring, RingShard shard)
    {
        var layout = RedisSentinelLayout.From(RedisSentinelSpec.From(shard.Pod, Shape(ring)));
        return layout.MemberPods.Select(pod => $"{pod}.{layout.NodesName}");
    }

    /// <summary>The Sentinels of any shard, with * for its name: "host:port host:port".</summary>
    public static Output<string> SentinelsOfAny(TwemproxyScope scope) => scope.NamespaceDomain.Apply(ns => string.Join(
        ' ',
        Enumerable.Range(0, Sentinels).Select(number =>
            $"{RedisSentinelLayout.SentinelWorkload("*")}-{number}.*-sentinels.{ns}.:{PodLayout.SentinelPort}")));

    private static RedisSentinelArgs Args(TwemproxyScope scope, RingLayout ring, RedisAuth auth, Drain drain)
    {
        var (pool, ours) = (scope.Args, scope.ArgsOf(ring));
        var args = Shape(ring);
        // Waits for the namespace, and therefore until all inputs are accepted.
        args.Namespace = scope.Namespace;
        args.Shared = (auth, scope.Credentials with { Settings = TwemproxyUsers.SettingsOf(ring) });
        (args.Spread, args.TopologyKey) = (pool.Spread, pool.TopologyKey);
        args.Engine = pool.Engine;
        (args.Image, args.ImagePullPolicy, args.Agent) = (pool.Image, pool.ImagePullPolicy, pool.Agent);
        if (pool.DeclaredImagePullSecrets is { } secrets)
            args.ImagePullSecrets = secrets;
        (args.Pod, args.ClusterDomain) = (pool.Pod, pool.ClusterDomain);
        (args.Kubernetes, args.Monitoring, args.First) = (scope.Access, pool.Monitoring, drain);
        (args.Resources, args.Config, args.Modules) = (ours.Resources, ours.Config, ours.Modules);
        (args.MaxMemoryPercent, args.MaxMemoryPolicy) = (ours.MaxMemoryPercent, ours.MaxMemoryPolicy);
        args.AllowDataLoss = ours.AllowDataLoss;
        (args.NetworkPolicy, args.MetricsClients) = (pool.NetworkPolicy, pool.MetricsClients);
        // Shards copy keys to one another when the ring changes. The first backup comes before any change of a shard,
        // so its pod is always allowed.
        if (pool.NetworkPolicy)
        {
            args.Clients =
            [
                .. ring.Shards.Select(shard => Labels.Selector(shard.Pod)).Prepend(Labels.ProxySelector(scope.Name))
                    .Append(Labels.OfJobs(scope.Name, BackupLayout.Role))
                    .Concat(ours.Restore is null ? [] : [Labels.OfJobs(scope.Name, RestoreJob.RoleOf(ours.Name))])
                    .Select(pods => new RedisClientArgs { PodLabels = Inputs.Map(pods) }),
            ];
        }

        return args;
    }

    private static RedisSentinelArgs Shape(RingLayout ring) => new()
    {
        ReplicasPerShard = ring.Spec.Replicas,
        Sentinels = Sentinels,
        Proxy = null,
        Storage = ring.Spec.Storage,
        Persistence = ring.Spec.Persistence,
    };
}

using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;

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
        var pool = new EnclosingPool(scope, ring.WorkloadName, drain, auth, scope.Credentials.For(ring.Args))
        {
            MaxUnavailable = ring.Args.MaxUnavailable,
        };
        List<Resource> shards = [.. ring.Shards.Select(shard => new RedisSentinel(
            scope.ChildNameFor(shard.Pod), Args(scope, ring, shard, pool),
            new ComponentResourceOptions { Parent = scope.Parent, Protect = false }))];
        scope.Children.AddRange(shards);
        return shards;
    }

    /// <summary>The Sentinels of any shard, with * for the shard's name: "host:port host:port".</summary>
    public static Output<string> SentinelsOfAny(TwemproxyScope scope) => scope.NamespaceDomain.Apply(domain =>
    {
        var workload = RedisSentinelScope.SentinelWorkload("*");
        var addresses = Enumerable.Range(0, Sentinels)
            .Select(number => $"{workload}-{number}.*-sentinels.{domain}.:{PodLayout.SentinelPort}");
        return string.Join(' ', addresses);
    });

    private static RedisSentinelArgs Args(TwemproxyScope scope, RingLayout ring, RingShard shard, EnclosingPool pool)
    {
        var args = ArgsOf(ring.Args);
        args.Name = shard.Pod;
        args.Pool = pool;
        // This output is only known when all inputs of the pool are accepted.
        args.Namespace = scope.Namespace;
        args.Engine = scope.Args.Engine;
        args.Image = scope.Args.Image;
        args.Monitoring = scope.Args.Monitoring;
        scope.Args.CopyPodSettingsTo(args);
        if (scope.Args.NetworkPolicy)
            args.Clients = ClientsOf(scope, ring);
        return args;
    }

    /// <summary>The pods that may connect to a shard.</summary>
    private static List<RedisClientArgs> ClientsOf(TwemproxyScope scope, RingLayout ring)
    {
        List<Dictionary<string, string>> selectors = [scope.ProxySelector];
        // Shards copy keys to one another when the ring changes. A list of the shards would make the policies of a pool
        // grow with the square of their number, and a new shard would change all of them.
        selectors.Add(new(Labels.OwnSelector()) { [Labels.Ring] = ring.WorkloadName });
        // The command restore uses these labels, too, even if no backups are declared.
        selectors.Add(Labels.ForJobs(scope.Name, BackupLayout.Role));
        if (ring.Args.Server.Restore is not null)
            selectors.Add(Labels.ForJobs(scope.Name, RestoreJob.RoleOf(ring.Name)));
        return [.. selectors.Select(selector => new RedisClientArgs { PodLabels = Inputs.Map(selector) })];
    }

    /// <summary>The arguments of a shard that come from its pool.</summary>
    public static RedisSentinelArgs ArgsOf(TwemproxyServerPoolArgs pool)
    {
        var server = Inputs.Copy(pool.Server);
        // The pool restores all of its shards at once.
        server.Restore = null;
        return new() { Replicas = pool.ReplicasPerShard, Sentinels = Sentinels, Proxy = null, Server = server };
    }
}

using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Placement;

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
            scope.ChildNameFor(shard.Pod), Args(scope, ring, shard, auth, drain),
            new ComponentResourceOptions { Parent = scope.Parent, Protect = false }))];
        scope.Children.AddRange(shards);
        return shards;
    }

    /// <summary>The servers of a shard: "host:port,host:port".</summary>
    public static Output<string> Members(TwemproxyScope scope, RingLayout ring, RingShard shard) =>
        scope.NamespaceDomain.Apply(domain =>
            string.Join(',', Hosts(ring, shard).Select(host => $"{host}.{domain}:{ServerDefaults.Port}")));

    /// <summary>The DNS names of a shard's servers within the namespace.</summary>
    public static IEnumerable<string> Hosts(RingLayout ring, RingShard shard)
    {
        var layout = RedisSentinelLayout.From(RedisSentinelSpec.From(shard.Pod, Shape(ring)));
        return layout.MemberPods.Select(pod => $"{pod}.{layout.NodesName}");
    }

    /// <summary>The pods of a shard's servers.</summary>
    public static IEnumerable<string> Pods(RingLayout ring, RingShard shard) =>
        RedisSentinelLayout.From(RedisSentinelSpec.From(shard.Pod, Shape(ring))).MemberPods;

    /// <summary>The members and the Sentinels of a shard, as their placement is judged.</summary>
    public static DeclaredGroup GroupOf(RingLayout ring, RingShard shard) =>
        RedisSentinelSpec.From(shard.Pod, Shape(ring)).ToGroup();

    /// <summary>The Sentinels of any shard, with * for the shard's name: "host:port host:port".</summary>
    public static Output<string> SentinelsOfAny(TwemproxyScope scope) => scope.NamespaceDomain.Apply(domain =>
    {
        var workload = RedisSentinelLayout.SentinelWorkload("*");
        var addresses = Enumerable.Range(0, Sentinels)
            .Select(number => $"{workload}-{number}.*-sentinels.{domain}.:{PodLayout.SentinelPort}");
        return string.Join(' ', addresses);
    });

    private static RedisSentinelArgs Args(
        TwemproxyScope scope, RingLayout ring, RingShard shard, RedisAuth auth, Drain drain)
    {
        var args = Shape(ring);
        args.Name = shard.Pod;
        args.Pool = new EnclosingPool(
            scope.Parent, scope.Name, ring.WorkloadName, drain, auth, TwemproxyUsers.ForRing(scope, ring),
            Labels.ProxySelector(scope.Name), scope.RequirableKeys);
        // This output is only known when all inputs of the pool are accepted.
        args.Namespace = scope.Namespace;
        args.Kubernetes = scope.Access;
        CopyComponentArgs(scope.Args, args);
        CopyServerArgs(scope.ArgsOf(ring), args);
        if (scope.Args.NetworkPolicy)
            args.Clients = ClientsOf(scope, ring);
        return args;
    }

    private static void CopyComponentArgs(TwemproxyPoolArgs from, RedisSentinelArgs to)
    {
        to.Stopped = from.Stopped;
        to.Engine = from.Engine;
        to.Image = from.Image;
        to.ImagePullPolicy = from.ImagePullPolicy;
        if (from.DeclaredImagePullSecrets is { } secrets)
            to.ImagePullSecrets = secrets;
        if (from.DeclaredLabels is { } labels)
            to.Labels = labels;
        to.Agent = from.Agent;
        to.Pod = from.Pod;
        to.Placement = from.Placement;
        to.ClusterDomain = from.ClusterDomain;
        to.Monitoring = from.Monitoring;
        to.NetworkPolicy = from.NetworkPolicy;
        to.MetricsClients = from.MetricsClients;
    }

    private static void CopyServerArgs(TwemproxyServerPoolArgs from, RedisSentinelArgs to)
    {
        to.Resources = from.Resources;
        to.Config = from.Config;
        to.Modules = from.Modules;
        to.MaxMemoryPercent = from.MaxMemoryPercent;
        to.MemoryGuard = from.MemoryGuard;
        to.MaxMemoryPolicy = from.MaxMemoryPolicy;
        to.AllowDataLoss = from.AllowDataLoss;
    }

    /// <summary>The pods that may connect to a shard.</summary>
    private static List<RedisClientArgs> ClientsOf(TwemproxyScope scope, RingLayout ring)
    {
        List<Dictionary<string, string>> selectors = [Labels.ProxySelector(scope.Name)];
        // Shards copy keys to one another when the ring changes. A list of the shards would make the policies of a pool
        // grow with the square of their number, and a new shard would change all of them.
        selectors.Add(new(Labels.OwnSelector()) { [Labels.Ring] = ring.WorkloadName });
        // The command restore uses these labels, too, even if no backups are declared.
        selectors.Add(Labels.ForJobs(scope.Name, BackupLayout.Role));
        if (scope.ArgsOf(ring).Restore is not null)
            selectors.Add(Labels.ForJobs(scope.Name, RestoreJob.RoleOf(ring.Spec.Name)));
        return [.. selectors.Select(selector => new RedisClientArgs { PodLabels = Inputs.Map(selector) })];
    }

    /// <summary>The arguments that decide which objects a shard has.</summary>
    private static RedisSentinelArgs Shape(RingLayout ring) => new()
    {
        Replicas = ring.Spec.Replicas,
        Sentinels = Sentinels,
        Proxy = null,
        Storage = ring.Spec.Storage,
        Persistence = ring.Spec.Persistence,
    };
}

using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>A shard. The ring is computed from its stable name, so its address can change.</summary>
/// <param name="Pod">The name of its only pod, or of its Sentinel set.</param>
/// <param name="Weight">Its weight in the ring.</param>
/// <param name="Hosts">The DNS names of its servers, without namespace and domain.</param>
internal sealed record RingShard(string Pod, int Weight, IReadOnlyList<string> Hosts);

/// <summary>A ring and the names of its objects.</summary>
/// <param name="Component">The name of the component.</param>
/// <param name="Args">The arguments of the pool.</param>
/// <param name="PodPort">The port in the proxies' pods, to which the Service forwards the pool's port.</param>
internal sealed record RingLayout(string Component, TwemproxyServerPoolArgs Args, int PodPort)
{
    /// <summary>Substitute ports start here, below the ports that Linux assigns to outgoing connections.</summary>
    private const int FirstSubstitute = 10_000;

    public string Name => Args.Name;

    /// <summary>Names of pools contain no hyphen, so no two components have a StatefulSet with this name.</summary>
    public string WorkloadName => $"{Component}-{Name}";

    /// <summary>
    /// Whether each shard is a master with replicas, declared as a <see cref="RedisSentinel"/> with the shard's name.
    /// </summary>
    public bool HasReplicas => Args.ReplicasPerShard > 0;

    public IReadOnlyList<RingShard> Shards => field ??= [.. Naming.Pods(WorkloadName, Args.Shards).Select(ShardOf)];

    /// <summary>The volume of each shard, if the shards have no replicas.</summary>
    public ServerVolume Data => new(Args.Server.Storage, Labels.Create(Component, Labels.NodeComponent, pool: Name))
    {
        RolePrefix = $"{Name}-",
        SharedPvc = Args.Server.Storage is RedisStorage.Nfs { ExportPerMember: false } ? $"{WorkloadName}-data" : null,
    };

    /// <summary>
    /// Gives a substitute to each pool whose port a pod can't use. The substitute is derived from that port, so it
    /// doesn't depend on the order of the pools.
    /// </summary>
    public static IReadOnlyList<RingLayout> AllOf(string component, TwemproxyPoolArgs args)
    {
        int[] reserved = [PodLayout.CallPort, PodLayout.ProbePort, args.Proxy.StatsPort];
        var podPorts = args.Pools.ToDictionary(pool => pool.Port, pool => pool.Port);
        HashSet<int> taken = [.. reserved, .. podPorts.Keys];
        foreach (var port in args.Pools.Select(pool => pool.Port).Where(NeedsSubstitute).Order())
        {
            var substitute = FirstSubstitute + (port % FirstSubstitute);
            while (!taken.Add(substitute))
                substitute++;
            podPorts[port] = substitute;
        }

        return [.. args.Pools.Select(pool => new RingLayout(component, Inputs.Copy(pool), podPorts[pool.Port]))];

        bool NeedsSubstitute(int port) => port < TwemproxyDefaults.MinPodPort || reserved.Contains(port);
    }

    private RingShard ShardOf(string name, int index)
    {
        var hosts = HasReplicas
            ? Naming.Pods(name, 1 + Args.ReplicasPerShard).Select(pod => $"{pod}.{name}-nodes")
            : [$"{name}.{Component}-shards"];
        return new RingShard(name, Args.Weights.GetValueOrDefault(index, 1), [.. hosts]);
    }
}

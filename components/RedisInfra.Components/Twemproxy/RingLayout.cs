using RedisInfra.Model.Pods;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>A shard. The ring is computed from its stable name, so its address can change.</summary>
/// <param name="Pod">The name of its only pod, or of its Sentinel set.</param>
/// <param name="Weight">Its weight in the ring.</param>
/// <param name="Hosts">The DNS names of its servers, without namespace and domain.</param>
internal sealed record RingShard(string Pod, int Weight, IReadOnlyList<string> Hosts);

/// <summary>A ring and the names of its objects.</summary>
/// <param name="Component">The name of the component.</param>
/// <param name="Args">The arguments of the pool.</param>
/// <param name="PodPort">See <see cref="ServedPool.PodPort"/>.</param>
internal sealed record RingLayout(string Component, TwemproxyServerPoolArgs Args, int PodPort)
{
    public string Name => Args.Name;

    public string WorkloadName => Servers.WorkloadName;

    public ShardLayout Servers => new(Component, Args, Args.Shards, Args.MaxUnavailable);

    public ServedPool Pool => new(Name, Args, PodPort);

    /// <summary>
    /// Whether each shard is a master with replicas, declared as a <see cref="RedisSentinel"/> with the shard's name.
    /// </summary>
    public bool HasReplicas => Args.ReplicasPerShard > 0;

    public IReadOnlyList<RingShard> Shards => field ??= [.. Servers.Pods.Select(ShardOf)];

    public static IReadOnlyList<RingLayout> AllOf(string component, TwemproxyPoolArgs args)
    {
        var podPorts = ServedPool.PodPorts([.. args.Pools.Select(pool => pool.Port)], args.Proxy);
        return [.. args.Pools.Select(pool => new RingLayout(component, Inputs.Copy(pool), podPorts[pool.Port]))];
    }

    /// <param name="hostOf">Gives the host of a shard by the shard's name.</param>
    public RingPool RingWith(Func<string, string> hostOf)
    {
        var servers = Shards.Select(
            shard => new RingServer(shard.Pod, hostOf(shard.Pod), ServerDefaults.Port, shard.Weight));
        return new(Name, [.. servers])
        {
            Hash = NutcrackerNames.ToModel(Args.Hash),
            HashTag = Args.HashTag ?? "",
            Distribution = NutcrackerNames.ToModel(Args.Distribution),
        };
    }

    private RingShard ShardOf(string name, int index)
    {
        var hosts = HasReplicas
            ? StatefulSetPods.Names(name, 1 + Args.ReplicasPerShard).Select(pod => $"{pod}.{name}-nodes")
            : [$"{name}.{Component}-shards"];
        return new RingShard(name, Args.Weights.GetValueOrDefault(index, 1), [.. hosts]);
    }
}

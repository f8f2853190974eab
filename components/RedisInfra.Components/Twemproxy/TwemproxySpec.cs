using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The validated plain arguments of a pool.</summary>
internal sealed record RingSpec(
    string Name,
    int Port,
    TwemproxyHash Hash,
    TwemproxyDistribution Distribution,
    string? HashTag,
    ImmutableArray<int> Weights,
    int Replicas,
    TwemproxyRingChange OnChange,
    TimeSpan? Timeout,
    TwemproxyEjection? Ejection,
    bool Preconnect,
    DataStorage Storage,
    RedisPersistence Persistence)
{
    /// <summary>The port in the proxies' pods, to which the Service forwards <see cref="Port"/>.</summary>
    public int PodPort { get; init; } = Port;

    public int Shards => Weights.Length;

    /// <summary>Whether a shard still has its keys after a restart.</summary>
    public bool KeepsData => Storage is not DataStorage.Ephemeral && !Persistence.IsNone;

    public static RingSpec From(TwemproxyServerPoolArgs args) => new(
        args.Name, args.Port, args.Hash, args.Distribution, args.HashTag,
        [.. Enumerable.Range(0, args.Shards).Select(shard => args.Weights.GetValueOrDefault(shard, 1))],
        args.ReplicasPerShard,
        args.OnRingChange, args.Timeout, args.Ejection, args.Preconnect, args.Storage, args.Persistence);
}

/// <summary>The validated plain arguments of a <see cref="TwemproxyPool"/>.</summary>
internal sealed record TwemproxySpec(
    string Name, ImmutableArray<RingSpec> Rings, int Proxies, int StatsPort, int MbufBytes)
{
    public static TwemproxySpec From(string name, TwemproxyPoolArgs args) => new(
        name, ProxyPorts.Assign([.. args.Pools.Select(RingSpec.From)], args.Proxy.StatsPort), args.Proxy.Replicas,
        args.Proxy.StatsPort, args.Proxy.MbufBytes);
}

using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>A shard. The ring is computed from its stable name, so its address can change.</summary>
internal sealed record RingShard(string Pod, int Index, int Weight);

/// <summary>A ring and the names of its objects.</summary>
internal sealed record RingLayout(RingSpec Spec, string WorkloadName, ImmutableArray<RingShard> Shards)
{
    /// <summary>
    /// Whether each shard is a master with replicas, declared as a <see cref="RedisSentinel"/> with the shard's name.
    /// </summary>
    public bool HasReplicas => Spec.Replicas > 0;

    /// <summary>The PVC that all shards share; null if each shard has its own PVC, or no PVC.</summary>
    public string? SharedPvc => Spec.Storage is DataStorage.Nfs { ExportPerMember: false } && !HasReplicas
        ? $"{WorkloadName}-data"
        : null;
}

/// <summary>The names of the objects, computed from the spec.</summary>
internal sealed record TwemproxyLayout(
    string ServiceName,
    string ShardsName,
    string ProxyName,
    string StatsName,
    string AuthSecretName,
    ImmutableArray<RingLayout> Rings)
{
    /// <summary>
    /// A name that pools can't have, because their objects would have the same names as the objects of the proxies.
    /// </summary>
    public const string ReservedPoolName = "proxy";

    /// <summary>
    /// The name of a pool's StatefulSet. Names of pools contain no hyphen, so two components can't have StatefulSets
    /// with the same name.
    /// </summary>
    public static string WorkloadName(string name, string pool) => $"{name}-{pool}";

    /// <summary>The shards of all rings that have replicas.</summary>
    public IReadOnlyList<RingShard> ReplicatedShards =>
        [.. Rings.Where(ring => ring.HasReplicas).SelectMany(ring => ring.Shards)];

    public static TwemproxyLayout From(TwemproxySpec spec) => new(
        ServiceName: spec.Name,
        ShardsName: $"{spec.Name}-shards",
        ProxyName: $"{spec.Name}-{ReservedPoolName}",
        StatsName: $"{spec.Name}-proxies",
        AuthSecretName: $"{spec.Name}-auth",
        Rings: [.. spec.Rings.Select(ring => LayOut(spec.Name, ring))]);

    private static RingLayout LayOut(string component, RingSpec ring)
    {
        var workload = WorkloadName(component, ring.Name);
        var shards = ring.Weights.Select((weight, index) => new RingShard($"{workload}-{index}", index, weight));
        return new RingLayout(ring, workload, [.. shards]);
    }
}

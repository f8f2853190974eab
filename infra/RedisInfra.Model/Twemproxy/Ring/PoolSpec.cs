using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The input record of a twemproxy pool's Drain and Topology.</summary>
/// <param name="Name">The names of the component and of the pool: "cache/main".</param>
/// <param name="Shards">The shards. A shard without replicas has the name of its pod.</param>
/// <param name="Hash">The hash for keys.</param>
/// <param name="Distribution">The way in which a hash chooses a shard.</param>
/// <param name="OnChange">What happens if keys would belong to other shards.</param>
/// <param name="Proxies">The label selector of the proxies' pods; empty for a RedisStatefulSet of its own.</param>
public sealed record PoolSpec(
    string Name, ImmutableArray<RingServer> Shards, RingHash Hash, RingDistribution Distribution,
    RingChangePolicy OnChange, string Proxies) : ITopologySpec<PoolSpec>
{
    /// <inheritdoc/>
    public static string Kind => "twemproxy";

    /// <summary>The two characters around the part of a key that is hashed; null for none.</summary>
    public string? HashTag { get; init; }

    /// <summary>The members of shards with replicas, by the name of the shard.</summary>
    public ImmutableDictionary<string, ImmutableArray<Member>> Members { get; init; } =
        ImmutableDictionary<string, ImmutableArray<Member>>.Empty;

    /// <summary>The ring, with the name that the pool has in nutcracker.yml.</summary>
    public RingPool Ring => new(Name[(Name.LastIndexOf('/') + 1)..], Shards)
    {
        Hash = Hash,
        Distribution = Distribution,
        HashTag = HashTag ?? "",
        IsRedis = true,
    };

    /// <inheritdoc/>
    public string Where => HasProxies ? $"pool \"{Name}\"" : $"servers \"{Name}\"";

    /// <summary>
    /// Without proxies, only the clients know where a key belongs. No ring is stored, and no key moves.
    /// </summary>
    public bool HasProxies => Proxies.Length > 0;

    /// <inheritdoc/>
    public IEnumerable<string> Pods => Shards.Select(shard => shard.Name);

    /// <summary>The pods of all shards, which for a shard with replicas are its members.</summary>
    public IEnumerable<string> ServerPods => Pods.SelectMany(PodsOf);

    /// <summary>
    /// The pods of the shards that <paramref name="next"/> doesn't have, or serves from other pods. A shard that only
    /// loses replicas drains them itself.
    /// </summary>
    public IEnumerable<string> PodsRemovedBy(PoolSpec next) =>
        Pods.Select(PodsOf).Where(pods => !pods.Intersect(next.ServerPods).Any()).SelectMany(pods => pods);

    /// <inheritdoc/>
    public PoolSpec WithDomain(string domain) => this with
    {
        Shards = [.. Shards.Select(shard => WithDomain(shard, domain))],
        Members = Members.ToImmutableDictionary(shard => shard.Key, shard => WithDomain(shard.Value, domain)),
    };

    private IEnumerable<string> PodsOf(string shard) =>
        Members.TryGetValue(shard, out var members) ? members.Select(member => member.Name) : [shard];

    private static ImmutableArray<Member> WithDomain(ImmutableArray<Member> members, string domain) =>
        [.. members.Select(member => member with { Host = $"{member.Host}.{domain}" })];

    /// <summary>
    /// The hosts must be those in nutcracker.yml. There, a DNS name ends with a dot, and a shard with replicas only has
    /// its name, which the proxy's agent replaces by the address of the master.
    /// </summary>
    private RingServer WithDomain(RingServer shard, string domain) =>
        Members.ContainsKey(shard.Name) ? shard : shard with { Host = $"{shard.Host}.{domain}." };
}

/// <summary>What happens if a change of a pool would make keys belong to other shards.</summary>
public enum RingChangePolicy
{
    /// <summary>The keys are moved.</summary>
    Move,

    /// <summary>The keys are given up.</summary>
    Remap,

    /// <summary>The change is refused.</summary>
    Refuse,
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>Describes a pool to the provider.</summary>
internal static class RingDescription
{
    public static PoolSpec Of(TwemproxyScope scope, RingLayout ring)
    {
        var pool = ring.Args;
        var hash = NutcrackerNames.ToModel(pool.Hash);
        var distribution = NutcrackerNames.ToModel(pool.Distribution);
        var shardsWithReplicas = ring.HasReplicas ? ring.Shards : [];
        return new PoolSpec(
            $"{scope.Name}/{pool.Name}", [.. ring.Shards.Select(shard => Server(ring, shard))], hash,
            distribution, Policy(pool.OnRingChange), Labels.Text(scope.ProxySelector))
        {
            HashTag = pool.HashTag,
            Members = shardsWithReplicas.ToImmutableDictionary(shard => shard.Pod, shard => Members(shard)),
        };
    }

    private static RingServer Server(RingLayout ring, RingShard shard) =>
        new(shard.Pod, ring.HasReplicas ? shard.Pod : shard.Hosts[0], ServerDefaults.Port, shard.Weight);

    /// <summary>The first part of a member's host is the name of its pod.</summary>
    private static ImmutableArray<Member> Members(RingShard shard) =>
        [.. shard.Hosts.Select((host, index) => new Member(host.Split('.')[0], 0, index, host, ServerDefaults.Port))];

    private static RingChangePolicy Policy(TwemproxyRingChange onChange) => onChange switch
    {
        TwemproxyRingChange.Move => RingChangePolicy.Move,
        TwemproxyRingChange.Remap => RingChangePolicy.Remap,
        _ => RingChangePolicy.Refuse,
    };
}

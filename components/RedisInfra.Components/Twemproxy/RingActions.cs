using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>Creates the arguments of the resources that manage a ring.</summary>
internal static class RingActions
{
    public static TopologyArgs Args(TwemproxyScope scope, RingLayout ring)
    {
        // Shards with replicas manage their own PVCs.
        var kubernetes = ring.HasReplicas
            ? scope.Kubernetes
            : VolumeBuilder.Access(scope, scope.DataOf(ring).PvcLabels, ring.Spec.Storage);
        var pool = scope.ArgsOf(ring);
        var args = scope.TopologyArgsFor(Output.Create(Pool(scope, ring)), kubernetes);
        args.MaxMemory = ServerConfig.ValuesOf(scope.Namespace, pool).Apply(config => (double)config.Budget.Data);
        if (Inputs.Joined(pool.AllowDataLoss) is { } consent)
            args.AllowDataLoss = consent;
        return args;
    }

    private static PoolSpec Pool(TwemproxyScope scope, RingLayout ring)
    {
        var spec = ring.Spec;
        var hash = NutcrackerNames.ToModel(spec.Hash);
        var distribution = NutcrackerNames.ToModel(spec.Distribution);
        var shardsWithReplicas = ring.HasReplicas ? ring.Shards : [];
        return new PoolSpec(
            $"{scope.Name}/{spec.Name}", [.. ring.Shards.Select(shard => Server(scope, ring, shard))], hash,
            distribution, Policy(spec.OnChange), Labels.Text(Labels.ProxySelector(scope.Name)))
        {
            HashTag = spec.HashTag,
            Members = shardsWithReplicas.ToImmutableDictionary(shard => shard.Pod, shard => Members(ring, shard)),
        };
    }

    private static RingServer Server(TwemproxyScope scope, RingLayout ring, RingShard shard)
    {
        var host = ring.HasReplicas ? shard.Pod : $"{shard.Pod}.{scope.Layout.ShardsName}";
        return new RingServer(shard.Pod, host, ServerDefaults.Port, shard.Weight);
    }

    /// <summary>The first part of a member's host is the name of its pod.</summary>
    private static ImmutableArray<Member> Members(RingLayout ring, RingShard shard) =>
    [
        .. ReplicatedShards.Hosts(ring, shard)
            .Select((host, index) => new Member(host.Split('.')[0], 0, index, host, ServerDefaults.Port)),
    ];

    private static RingChangePolicy Policy(TwemproxyRingChange onChange) => onChange switch
    {
        TwemproxyRingChange.Move => RingChangePolicy.Move,
        TwemproxyRingChange.Remap => RingChangePolicy.Remap,
        _ => RingChangePolicy.Refuse,
    };
}

using System.Collections.Immutable;

namespace RedisInfra.Contract.Placement;

/// <summary>A shard of a Redis Cluster that has slots, so that its master votes in elections.</summary>
/// <param name="Replicas">The replicas that can replace the master.</param>
public sealed record PlacedShard(PlacedPod Master, ImmutableArray<PlacedPod> Replicas)
{
    /// <summary>The shard after a switchover to one of its replicas.</summary>
    public PlacedShard SwitchOver(PlacedPod replica) => new(replica, Replicas.Replace(replica, Master));
}

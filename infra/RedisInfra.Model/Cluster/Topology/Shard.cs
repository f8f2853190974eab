using System.Collections.Immutable;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>A master and its replicas: the owner of a set of slots.</summary>
/// <param name="Index">The shard's number, from 0.</param>
/// <param name="Members">The shard's members, in the order of their indexes.</param>
public sealed record Shard(int Index, ImmutableArray<Member> Members)
{
    /// <summary>
    /// Its share of the slots in relation to other shards; 1 by default. A shard with weight 0 gives up its slots but
    /// keeps its members.
    /// </summary>
    public int Weight { get; init; } = 1;
}

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>The position of a member in the cluster, independent of its address.</summary>
/// <param name="Shard">The member's shard, from 0.</param>
/// <param name="Index">The member's number in the shard, from 0.</param>
internal sealed record ShardPosition(string Name, int Shard, int Index);

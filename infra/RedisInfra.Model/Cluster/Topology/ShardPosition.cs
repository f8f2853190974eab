namespace RedisInfra.Model.Cluster.Topology;

/// <summary>The place of a member in the cluster, independent of its address.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Shard">Its shard, from 0.</param>
/// <param name="Index">Its number in the shard, from 0.</param>
public sealed record ShardPosition(string Name, int Shard, int Index);

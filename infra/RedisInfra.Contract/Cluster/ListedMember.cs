namespace RedisInfra.Contract.Cluster;

/// <summary>A declared member in the list that the pods of a cluster mount.</summary>
/// <param name="Shard">The number of its shard.</param>
/// <param name="Host">The DNS name of its pod.</param>
public sealed record ListedMember(int Shard, string Host);

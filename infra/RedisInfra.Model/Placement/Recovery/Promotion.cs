using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>A replica of a Redis Cluster replaces its lost master without an election.</summary>
/// <param name="Master">The lost master, as the replica knows it.</param>
public sealed record Promotion(Member Replica, NodeRecord Master, ReplicaFacts Facts);

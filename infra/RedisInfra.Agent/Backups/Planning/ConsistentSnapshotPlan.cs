namespace RedisInfra.Agent.Backups.Planning;

/// <summary>The servers of a consistent snapshot, or why none can be taken now.</summary>
/// <param name="Shards">All shards; not to be used if there are obstacles.</param>
/// <param name="Obstacles">Each is a clause, such as "shard-1 has no master that answers".</param>
public sealed record ConsistentSnapshotPlan(IReadOnlyList<SnapshotShard> Shards, IReadOnlyList<string> Obstacles);

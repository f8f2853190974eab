namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>The status of one member.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Role">"master", "replica", or "" for one that doesn't answer.</param>
/// <param name="Shard">Its declared shard.</param>
/// <param name="Slots">The number of slots that it owns; null when it doesn't answer.</param>
/// <param name="Keys">The number of keys that it has; null when it doesn't answer.</param>
/// <param name="MemoryBytes">used_memory; null when it doesn't answer.</param>
/// <param name="LagBytes">The bytes that a replica is behind its master; null for a master, or when one of them doesn't
/// answer.</param>
/// <param name="Link">"up" or "down" for a replica, "" for others.</param>
/// <param name="State">"ok", or the problem in a few words; the cluster's findings say more.</param>
internal sealed record MemberStatus(
    string Node, string Role, int Shard, int? Slots, long? Keys, long? MemoryBytes, long? LagBytes, string Link,
    string State);

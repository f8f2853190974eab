namespace RedisInfra.Agent.Backups.Planning;

/// <summary>What has become of the keys in a <see cref="KeySample"/>.</summary>
/// <param name="Shard">The shard that had the keys.</param>
/// <param name="Database">Their database.</param>
/// <param name="Size">The number of names in the sample.</param>
/// <param name="Gone">How many of these keys exist on no shard, or have a TTL now.</param>
public sealed record SampleLookup(string Shard, int Database, int Size, int Gone);

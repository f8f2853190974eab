namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>When keys move within an update, which decides how much memory the shards have for them.</summary>
/// <param name="IsAfterRollout">Whether all shards have their declared settings before keys move.</param>
/// <param name="DeclaredMaxMemory">The declared maxmemory of each shard in bytes; 0 if it isn't known.</param>
public sealed record RingMoveTiming(bool IsAfterRollout, long DeclaredMaxMemory);

using RedisInfra.Contract.Twemproxy;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>What one shard of a pool has stored.</summary>
/// <param name="Name">The shard's name in the ring.</param>
/// <param name="Fence">The shard's record of the ring; null if it has none.</param>
/// <param name="Mark">The shard's record of an unfinished move; null if it has none.</param>
/// <param name="Keys">The number of the shard's keys in all databases.</param>
public sealed record ShardState(string Name, RingFence? Fence, RingMoveMarker? Mark, long Keys);

using RedisInfra.Redis.Ring;

namespace RedisInfra.Contract.Twemproxy;

/// <summary>
/// The ring that proxies may use, as the shards store it. A proxy reads the fence when it starts, so a proxy that comes
/// back with an old configuration can't use an old ring.
/// </summary>
/// <param name="Generation">
/// At least the Unix time in seconds at which the fence was written. If shards disagree, the highest generation is
/// right, because a shard may have been restored from a snapshot.
/// </param>
/// <param name="IsClosed">Whether all proxies must stop serving.</param>
/// <param name="Ring">The ring in use, or the one in use before the fence was closed.</param>
/// <param name="Other">While keys move: the ring that they move to, or, after the switch, the one that they came from.
/// Otherwise null.</param>
public sealed record RingFence(long Generation, bool IsClosed, RingPool Ring, RingPool? Other);

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>
/// The ring that proxies may use, as the servers store it. A proxy reads it when it starts, so one that comes back with
/// an old configuration can't use an old ring.
/// </summary>
/// <param name="Generation">At least the Unix time of its writing, in seconds. If members of the ring disagree, the
/// highest number is right: a server may have been restored from a snapshot.</param>
/// <param name="IsClosed">Whether all proxies must stop serving.</param>
/// <param name="Ring">The ring in use, or the one in use before the fence was closed.</param>
/// <param name="Other">While keys move: the ring that they move to, or, after the switch, the one that they came from.
/// Otherwise null.</param>
public sealed record RingFence(long Generation, bool IsClosed, RingPool Ring, RingPool? Other);

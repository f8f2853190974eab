namespace RedisInfra.Redis.Ring;

/// <summary>
/// A point of a ring: its server has the keys whose hash is above the previous point and not above this one.
/// </summary>
/// <param name="Value">Its place on the ring; 0 for modula, which has none.</param>
/// <param name="Server">The index of the server in <see cref="KeyRing.Servers"/>.</param>
public readonly record struct RingPoint(uint Value, int Server);

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The hashes that belong to one server in the first ring and to another in the second.</summary>
/// <param name="Old">The index of the server in the first ring.</param>
/// <param name="Desired">The index of the server in the second ring.</param>
/// <param name="Part">Their share of all hashes, up to 1.</param>
public readonly record struct RingShare(int Old, int Desired, double Part);

namespace RedisInfra.Redis.Ring;

/// <summary>The ways in which nutcracker chooses a server for a hash.</summary>
public enum RingDistribution
{
    /// <summary>A ring with about 160 points per server: adding or removing a server moves few keys.</summary>
    Ketama,

    /// <summary>The hash modulo the sum of weights: adding or removing a server moves most keys.</summary>
    Modula,
}

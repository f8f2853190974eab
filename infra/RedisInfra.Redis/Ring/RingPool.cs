using System.Collections.Immutable;
using System.Globalization;

namespace RedisInfra.Redis.Ring;

/// <summary>A pool of a nutcracker configuration, with nutcracker's defaults for missing settings.</summary>
/// <param name="Servers">The pool's servers, in the order of the file.</param>
public sealed record RingPool(string Name, ImmutableArray<RingServer> Servers)
{
    /// <summary>The address at which the proxy listens: "host:port", or a path.</summary>
    public string Listen { get; init; } = "";

    /// <summary>The hash for keys.</summary>
    public RingHash Hash { get; init; } = RingHash.Fnv1aBits64;

    /// <summary>Two characters that enclose the hashed part of a key; empty for none.</summary>
    public string HashTag { get; init; } = "";

    /// <summary>The way in which a hash chooses a server.</summary>
    public RingDistribution Distribution { get; init; } = RingDistribution.Ketama;

    /// <summary>The proxy's timeout for servers in ms; null for none.</summary>
    public int? TimeoutMs { get; init; }

    /// <summary>Whether the pool's servers are Redis servers.</summary>
    public bool IsRedis { get; init; }

    /// <summary>Whether the file contains a password for its servers.</summary>
    public bool HasPassword { get; init; }

    /// <summary>The database that the proxy selects.</summary>
    public int Database { get; init; }

    /// <summary>The port of <see cref="Listen"/>; null for a socket. nutcracker writes IPv6 without brackets.</summary>
    public int? ListenPort()
    {
        var port = Listen.AsSpan(Listen.LastIndexOf(':') + 1);
        return int.TryParse(port, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}

/// <summary>The ways in which nutcracker chooses a server for a hash.</summary>
public enum RingDistribution
{
    /// <summary>A ring with about 160 points per server: adding or removing a server moves few keys.</summary>
    Ketama,

    /// <summary>The hash modulo the sum of weights: adding or removing a server moves most keys.</summary>
    Modula,
}

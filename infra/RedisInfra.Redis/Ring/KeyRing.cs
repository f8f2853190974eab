using System.Collections.Immutable;
using System.Text;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Redis.Ring;

/// <summary>
/// Finds the server of a pool that has a key, with nutcracker 0.5's arithmetic, rounding and order of servers.
/// </summary>
public sealed class KeyRing
{
    private readonly ImmutableArray<RingServer> _servers;
    private readonly byte[] _tag;
    private readonly ImmutableArray<RingPoint> _points;

    /// <summary>The ring of a pool.</summary>
    public KeyRing(RingPool pool)
    {
        Pool = pool;
        // nutcracker sorts its servers to find duplicates, and numbers them in that order.
        _servers = [.. pool.Servers.Order(RingServerOrder.Instance)];
        _tag = Encoding.UTF8.GetBytes(pool.HashTag);
        _points = pool.Distribution == RingDistribution.Ketama
            ? KetamaPoints.Compute(_servers)
            : [.. _servers.SelectMany((server, index) => Enumerable.Repeat(new RingPoint(0, index), server.Weight))];
    }

    public RingPool Pool { get; }

    /// <summary>Its servers, in nutcracker's order.</summary>
    public ImmutableArray<RingServer> Servers => _servers;

    /// <summary>
    /// The points of the servers: sorted by value for ketama; one for each unit of weight for modula.
    /// </summary>
    public ImmutableArray<RingPoint> Points => _points;

    /// <summary>The server that has a key given as text, encoded as UTF-8.</summary>
    public RingServer ServerFor(string key) => _servers[IndexOf(Encoding.UTF8.GetBytes(key))];

    /// <summary>The index in <see cref="Servers"/> of the server that has a key.</summary>
    public int IndexOf(ReadOnlySpan<byte> key)
    {
        if (_servers.Length == 1)
            return 0;
        return AtHash(KeyHash.Compute(Pool.Hash, Tagged(key)));
    }

    /// <summary>The index in <see cref="Servers"/> of the server for a hash.</summary>
    public int AtHash(uint hash) => Pool.Distribution == RingDistribution.Ketama
        ? _points[FirstFrom(hash)].Server
        : _points[(int)(hash % (uint)_points.Length)].Server;

    /// <summary>Creates a router that returns the index of the shard to which the ring assigns a key.</summary>
    public static KeyRouter CreateRouter(RingPool pool, string[] shards)
    {
        var ring = new KeyRing(pool);
        var owners = ring.Servers.Select(server => Array.IndexOf(shards, server.Name)).ToArray();
        return key => owners[ring.IndexOf(key)];
    }

    /// <summary>The part of a key that is hashed.</summary>
    private ReadOnlySpan<byte> Tagged(ReadOnlySpan<byte> key) =>
        _tag is [var opening, var closing] ? KeySlot.HashTag(key, opening, closing) : key;

    /// <summary>The first point whose value isn't below the hash; after the last point, the first.</summary>
    private int FirstFrom(uint hash)
    {
        var low = 0;
        var high = _points.Length;
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            if (_points[middle].Value < hash)
                low = middle + 1;
            else
                high = middle;
        }
        return low == _points.Length ? 0 : low;
    }
}

/// <summary>
/// A point of a ring: its server has the keys whose hash is above the previous point and not above this one.
/// </summary>
/// <param name="Value">Its place on the ring; 0 for modula, which has none.</param>
/// <param name="Server">The index of the server in <see cref="KeyRing.Servers"/>.</param>
public readonly record struct RingPoint(uint Value, int Server);

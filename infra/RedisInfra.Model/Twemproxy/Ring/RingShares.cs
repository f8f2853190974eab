using System.Collections.Immutable;
using System.Numerics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Computes the shares of all hashes that servers have in two rings.</summary>
public static class RingShares
{
    /// <summary>
    /// The common share of each pair of a server of one ring and a server of the other, without empty ones; their sum
    /// is 1. Exact if both rings use the same hash and distribution; otherwise hashes are assumed to be independent.
    /// </summary>
    /// <param name="old">The first ring.</param>
    /// <param name="desired">The second ring.</param>
    public static ImmutableArray<RingShare> Compute(KeyRing old, KeyRing desired)
    {
        var parts = new double[old.Servers.Length, desired.Servers.Length];
        var isAlike = old.Pool.Hash == desired.Pool.Hash && old.Pool.HashTag == desired.Pool.HashTag
            && old.Pool.Distribution == desired.Pool.Distribution;
        if (isAlike && old.Pool.Distribution == RingDistribution.Ketama)
            Arcs(old, desired, parts);
        else if (isAlike)
            Residues(old, desired, parts);
        else
            Independent(Compute(old), Compute(desired), parts);
        var shares = ImmutableArray.CreateBuilder<RingShare>();
        for (var i = 0; i < old.Servers.Length; i++)
        {
            for (var j = 0; j < desired.Servers.Length; j++)
            {
                if (parts[i, j] > 0)
                    shares.Add(new RingShare(i, j, parts[i, j]));
            }
        }
        return shares.ToImmutable();
    }

    /// <summary>The share of each server of a ring, in order.</summary>
    public static ImmutableArray<double> Compute(KeyRing ring)
    {
        var count = ring.Servers.Length;
        var parts = new double[count, count];
        if (ring.Pool.Distribution == RingDistribution.Ketama)
            Arcs(ring, ring, parts);
        else
            Residues(ring, ring, parts);
        return [.. Enumerable.Range(0, count).Select(i => parts[i, i])];
    }

    /// <summary>
    /// Adds up the arcs between neighbouring points of either ring: within one, both rings choose the same servers.
    /// </summary>
    private static void Arcs(KeyRing old, KeyRing desired, double[,] parts)
    {
        var maxHash = KeyHash.MaxOf(old.Pool.Hash);
        var whole = maxHash + 1.0;
        // The last arc ends at the largest hash, whether or not a point is there.
        var ends = old.Points.Concat(desired.Points).Select(point => point.Value)
            .Where(value => value < maxHash).Append(maxHash).Distinct().Order();
        long before = -1;
        foreach (var end in ends)
        {
            parts[At(old, end), At(desired, end)] += (end - before) / whole;
            before = end;
        }
    }

    /// <summary>
    /// Adds up residues for modula: a hash is at i of n and at j of m for one of lcm(n, m) residues if i and j are
    /// equal modulo gcd(n, m), and never otherwise.
    /// </summary>
    private static void Residues(KeyRing old, KeyRing desired, double[,] parts)
    {
        var common = (int)BigInteger.GreatestCommonDivisor(Size(old), Size(desired));
        var residueCount = (double)Size(old) / common * Size(desired);
        for (var residue = 0; residue < common; residue++)
        {
            var desiredCounts = Counts(desired, residue, common);
            foreach (var (i, oldCount) in Counts(old, residue, common))
            {
                foreach (var (j, desiredCount) in desiredCounts)
                    parts[i, j] += oldCount * desiredCount / residueCount;
            }
        }
    }

    private static void Independent(ImmutableArray<double> old, ImmutableArray<double> desired, double[,] parts)
    {
        for (var i = 0; i < old.Length; i++)
        {
            for (var j = 0; j < desired.Length; j++)
                parts[i, j] = old[i] * desired[j];
        }
    }

    private static int At(KeyRing ring, uint hash) => ring.Servers.Length == 1 ? 0 : ring.AtHash(hash);

    private static int Size(KeyRing ring) => ring.Points.Length;

    /// <summary>Number of each server's places among those at residue, residue + common, residue + 2 common…</summary>
    private static Dictionary<int, double> Counts(KeyRing ring, int residue, int common)
    {
        var counts = new Dictionary<int, double>();
        for (var i = residue; i < ring.Points.Length; i += common)
        {
            var server = ring.Points[i].Server;
            counts[server] = counts.GetValueOrDefault(server) + 1;
        }
        return counts;
    }
}

/// <summary>The hashes that belong to one server in the first ring and to another in the second.</summary>
/// <param name="Old">The index of the server in the first ring.</param>
/// <param name="Desired">The index of the server in the second ring.</param>
/// <param name="Part">Their share of all hashes, up to 1.</param>
public readonly record struct RingShare(int Old, int Desired, double Part);

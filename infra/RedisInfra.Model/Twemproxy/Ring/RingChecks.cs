using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Checks whether the places of keys can be computed, and keys moved.</summary>
public static class RingChecks
{
    private const long MaxModulaWeights = 1_000_000;

    /// <summary>Lists the reasons why keys can't be moved from one pool to another.</summary>
    public static ImmutableArray<Diagnostic> Refusals(RingPool from, RingPool to) =>
    [
        .. CheckRing(from, $"the current ring of pool \"{from.Name}\""),
        .. CheckRing(to, $"the declared ring of pool \"{to.Name}\""),
        .. Contradictions(from, to),
    ];

    /// <summary>Lists the reasons why the places of a pool's keys can't be computed.</summary>
    private static IEnumerable<Diagnostic> CheckRing(RingPool pool, string where)
    {
        var weights = pool.Servers.Sum(server => (long)server.Weight);
        if (pool.Distribution == RingDistribution.Modula && weights > MaxModulaWeights)
        {
            yield return ArgumentErrors.InvalidValue.At(
                where,
                $"The sum of the weights is {Amounts.Count(weights)}, and modula supports at most "
                    + $"{Amounts.Count(MaxModulaWeights)}.",
                remedy: "Divide all weights by a common factor.");
        }
    }

    /// <summary>
    /// Reports servers whose names and addresses contradict each other: by its name a server has a new address, but
    /// that address belonged to another server.
    /// </summary>
    private static IEnumerable<Diagnostic> Contradictions(RingPool from, RingPool to)
    {
        foreach (var old in from.Servers)
        {
            var same = to.Servers.FirstOrDefault(server => server.Name == old.Name);
            if (same is null || same.Endpoint == old.Endpoint)
                continue;
            var other = to.Servers.FirstOrDefault(server => server.Endpoint == old.Endpoint)
                ?? from.Servers.FirstOrDefault(server => server.Endpoint == same.Endpoint);
            if (other is null)
                continue;
            yield return TwemproxyErrors.AmbiguousShards.At(
                $"pool \"{to.Name}\"",
                $"{old.Name} is at {same.Endpoint} and was at {old.Endpoint}, and one of these addresses also belongs "
                    + $"to {other.Name}.");
        }
    }
}

using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The differences between two rings, and the share of the keys that changes its shard.</summary>
public static class RingForecast
{
    /// <summary>The differences in words; empty when every key stays where it is.</summary>
    public static ImmutableArray<string> Differences(RingPool old, RingPool desired)
    {
        var differences = ImmutableArray.CreateBuilder<string>();
        if (old.Hash != desired.Hash)
            differences.Add($"hash was {RingNames.NameOf(old.Hash)}, is {RingNames.NameOf(desired.Hash)}");
        if (old.Distribution != desired.Distribution)
        {
            differences.Add(
                $"distribution was {RingNames.NameOf(old.Distribution)}, is {RingNames.NameOf(desired.Distribution)}");
        }

        if (old.HashTag != desired.HashTag)
            differences.Add($"hash tag was \"{old.HashTag}\", is \"{desired.HashTag}\"");

        var before = Weights(old);
        var after = Weights(desired);
        var oldNames = old.Servers.Select(server => server.Name);
        var newNames = desired.Servers.Select(server => server.Name);
        var reweighted = desired.Servers
            .Where(server => before.TryGetValue(server.Name, out var weight) && weight != server.Weight);
        differences.AddRange(Describe("new", newNames.Where(name => !before.ContainsKey(name))));
        differences.AddRange(Describe("gone", oldNames.Where(name => !after.ContainsKey(name))));
        differences.AddRange(Describe("weighted differently", reweighted.Select(server => server.Name)));
        // The order of servers doesn't matter: nutcracker sorts them by their names.
        return differences.ToImmutable();
    }

    /// <summary>
    /// The percentage of hashes that belong to another shard in the new ring; for keys it is about the same. Between
    /// two rings that have nothing in common, a key keeps its shard only by chance.
    /// </summary>
    /// <param name="identityOf">Says what makes two entries the same server.</param>
    public static int Percent(RingPool old, RingPool desired, Func<RingServer, string> identityOf)
    {
        var before = new KeyRing(old);
        var after = new KeyRing(desired);
        var stays = RingShares.Compute(before, after)
            .Where(share => identityOf(before.Servers[share.Old]) == identityOf(after.Servers[share.Desired]))
            .Sum(share => share.Part);
        return (int)Math.Round(100 * (1 - stays), MidpointRounding.AwayFromZero);
    }

    /// <summary>The share of the keys that change their shard, as in "about 33 % of its keys".</summary>
    public static string Share(RingPool old, RingPool desired) => string.Create(
        CultureInfo.InvariantCulture, $"about {Percent(old, desired, server => server.Name)} % of its keys");

    private static Dictionary<string, int> Weights(RingPool ring) =>
        ring.Servers.DistinctBy(server => server.Name).ToDictionary(server => server.Name, server => server.Weight);

    /// <summary>A clause about these servers; nothing if there are none.</summary>
    internal static IEnumerable<string> Describe(string what, IEnumerable<string> names)
    {
        var shards = names.ToList();
        var verb = shards.Count == 1 ? "is" : "are";
        return shards.Count == 0 ? [] : [$"{Amounts.List(shards)} {verb} {what}"];
    }
}

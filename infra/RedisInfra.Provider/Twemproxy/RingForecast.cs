using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>The differences between two rings, and the share of the keys that changes its shard.</summary>
internal static class RingForecast
{
    /// <summary>The differences in words; empty when every key stays where it is.</summary>
    public static ImmutableArray<string> Differences(RingPool old, RingPool desired)
    {
        var found = ImmutableArray.CreateBuilder<string>();
        if (old.Hash != desired.Hash)
            found.Add($"hash was {RingNames.NameOf(old.Hash)}, is {RingNames.NameOf(desired.Hash)}");
        if (old.Distribution != desired.Distribution)
            found.Add($"distribution was {RingNames.NameOf(old.Distribution)}, is {RingNames.NameOf(desired.Distribution)}");
        if (old.HashTag != desired.HashTag)
            found.Add($"hash tag was \"{old.HashTag}\", is \"{desired.HashTag}\"");
        var (before, after) = (Weights(old), Weights(desired));
        Add(found, "new", desired.Servers.Where(server => !before.ContainsKey(server.Name)).Select(s => s.Name));
        Add(found, "gone", old.Servers.Where(server => !after.ContainsKey(server.Name)).Select(s => s.Name));
        Add(found, "of another weight", desired.Servers
            .Where(server => before.TryGetValue(server.Name, out var weight) && weight != server.Weight)
            .Select(s => s.Name));
        // The order of servers doesn't matter: nutcracker sorts them by their names.
        return found.ToImmutable();
    }

    /// <summary>
    /// The percentage of hashes that belong to another shard in the new ring; for keys it is about the same. Between
    /// two rings that have nothing in common, a key keeps its shard only by chance.
    /// </summary>
    public static int Percent(RingPool old, RingPool desired)
    {
        if (!desired.IsCertain || !old.IsCertain)
            return 100;
        var (before, after) = (new KeyRing(old), new KeyRing(desired));
        var stays = RingShares.Compute(before, after)
            .Where(share => before.Servers[share.Old].Name == after.Servers[share.Desired].Name).Sum(share =>
                share.Part);
        return (int)Math.Round(100 * (1 - stays), MidpointRounding.AwayFromZero);
    }

    /// <summary>"about 33 %".</summary>
    public static string Share(RingPool old, RingPool desired) =>
        string.Create(CultureInfo.InvariantCulture, $"about {Percent(old, desired)} % of its keys");

    private static Dictionary<string, int> Weights(RingPool ring) =>
        ring.Servers.DistinctBy(server => server.Name).ToDictionary(server => server.Name, server => server.Weight);

    private static void Add(ImmutableArray<string>.Builder found, string what, IEnumerable<string> names)
    {
        var all = names.ToList();
        if (all.Count > 0)
            found.Add($"{Amounts.List(all)} {(all.Count == 1 ? "is" : "are")} {what}");
    }
}

using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Warns about risks of a changed ring.</summary>
internal static class RingWarnings
{
    /// <summary>Lists all warnings.</summary>
    public static ImmutableArray<Diagnostic> Find(
        RingPool from, RingPool to, RingChange change, ImmutableArray<RingMove> moves, RingLoad load)
    {
        var warnings = ImmutableArray.CreateBuilder<Diagnostic>();
        var where = $"pool \"{to.Name}\"";
        var movedKeys = moves.Sum(move => move.Keys);
        var moved = $"In all, {Amounts.Count(movedKeys)} of {Amounts.Count(load.TotalKeys, "key")} move.";
        AddChanged(warnings, where, from, to, moved);
        if (to is { Hash: RingHash.Crc32, Distribution: RingDistribution.Ketama, Servers.Length: > 1 })
        {
            warnings.Add(TwemproxyErrors.DistributionWarning.At(
                where,
                "The pool uses the hash crc32 with ketama.",
                cause: "This hash only has values up to 32767, so one server gets nearly all keys.",
                remedy: "Use murmur for a new pool."));
        }
        AddMisplacedKeys(warnings, where, change, load);
        return warnings.ToImmutable();
    }

    /// <summary>Formats a fraction as a percentage: "33.3%". A small share keeps two digits: "0.0086%".</summary>
    public static string Percent(double part)
    {
        var percent = part * 100;
        var decimals = percent is > 0 and < 0.1 ? 1 - (int)Math.Floor(Math.Log10(percent)) : 1;
        return percent.ToString($"F{decimals}", CultureInfo.InvariantCulture) + "%";
    }

    private static void AddChanged(
        ImmutableArray<Diagnostic>.Builder warnings, string where, RingPool from, RingPool to, string moved)
    {
        var changes = new List<string>();
        if (from.Hash != to.Hash)
            changes.Add($"hash was {RingNames.NameOf(from.Hash)}, is {RingNames.NameOf(to.Hash)}");
        if (from.HashTag != to.HashTag)
            changes.Add($"hash_tag was \"{from.HashTag}\", is \"{to.HashTag}\"");
        if (from.Distribution != to.Distribution)
        {
            changes.Add(
                $"distribution was {RingNames.NameOf(from.Distribution)}, is {RingNames.NameOf(to.Distribution)}");
        }

        foreach (var old in from.Servers)
        {
            var reweighted = to.Servers.Where(server => server.Name == old.Name && server.Weight != old.Weight);
            changes.AddRange(
                reweighted.Select(server => $"the weight of {old.Name} was {old.Weight}, is {server.Weight}"));
        }

        if (changes.Count == 0)
            return;
        warnings.Add(TwemproxyErrors.DistributionWarning.At(
            where,
            $"The ring changes: {Amounts.List(changes)}.",
            cause: moved,
            remedy: "Nothing needs to be done if this is intended."));
    }

    private static void AddMisplacedKeys(
        ImmutableArray<Diagnostic>.Builder warnings, string where, RingChange change, RingLoad load)
    {
        var misplaced = load.Misplaced.Select((keys, i) => (keys.Count, change.Members[i].Name))
            .Where(server => server.Count > 0).OrderByDescending(server => server.Count)
            .Select(server => $"{Amounts.Count(server.Count)} at {server.Name}").ToList();
        if (misplaced.Count == 0)
            return;
        warnings.Add(TwemproxyErrors.MisplacedKeysStay.At(
            where,
            $"Some keys are where the old ring doesn't place them: {Amounts.List(misplaced)}.",
            remedy: $"{DestructiveAdvice.DeleteMisplacedKeys()}."));
    }
}

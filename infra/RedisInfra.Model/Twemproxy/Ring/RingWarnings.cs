using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>Warns about risks of a changed ring.</summary>
internal static class RingWarnings
{
    /// <summary>Lists all warnings.</summary>
    public static ImmutableArray<Diagnostic> Find(RingPool to, RingChange change, RingLoad load)
    {
        var warnings = ImmutableArray.CreateBuilder<Diagnostic>();
        var where = $"pool \"{to.Name}\"";
        if (to is { Hash: RingHash.Crc32, Distribution: RingDistribution.Ketama, Servers.Length: > 1 })
            warnings.Add(ArgumentErrors.PoorDistribution.At(where));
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

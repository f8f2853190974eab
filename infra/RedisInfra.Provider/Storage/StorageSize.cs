using System.Globalization;

namespace RedisInfra.Provider.Storage;

/// <summary>Reads Kubernetes quantities of bytes. Source: Kubernetes API reference, resource.Quantity.</summary>
internal static class StorageSize
{
    private const NumberStyles Number = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
    private const string Powers = "kmgtpe";

    /// <summary>The bytes; null when the text isn't a quantity.</summary>
    public static decimal? Bytes(string? text) => Amount(text) is { } amount ? Math.Ceiling(amount) : null;

    private static decimal? Amount(string? text)
    {
        if (string.IsNullOrEmpty(text))
            return null;
        // "1E" is an exabyte, "1e3" a thousand.
        var digits = text.Length - text.AsSpan().TrimStart("0123456789.").Length;
        var suffix = text[digits..];
        var factor = suffix switch
        {
            "" => 1m,
            "m" => 0.001m,
            [('K' or 'M' or 'G' or 'T' or 'P' or 'E') and var letter, 'i'] => Power(1024m, letter),
            ['k' or 'M' or 'G' or 'T' or 'P' or 'E'] => Power(1000m, suffix[0]),
            ['e' or 'E', ..] => 1m,
            _ => null,
        };
        var number = suffix is ['e' or 'E', _, ..] ? text : text[..digits];
        return factor is not null && decimal.TryParse(number, Number, CultureInfo.InvariantCulture, out var count)
            ? count * factor.Value : null;
    }

    private static decimal? Power(decimal step, char letter)
    {
        var power = Powers.IndexOf(char.ToLowerInvariant(letter)) + 1;
        var factor = 1m;
        for (var i = 0; i < power; i++)
            factor *= step;
        return power == 0 ? null : factor;
    }
}

using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace RedisInfra.Components;

/// <summary>
/// A Kubernetes quantity: bytes (<c>512Mi</c>, <c>1Gi</c>, <c>2G</c>) or cores (<c>250m</c>, <c>1.5</c>). See
/// resource.Quantity in the Kubernetes API reference.
/// </summary>
internal sealed class Quantity(decimal value, string notation)
{
    private const decimal Kibi = 1024m;
    private const decimal Milli = 1e-3m;

    private static readonly Dictionary<string, decimal> s_factors = new(StringComparer.Ordinal)
    {
        [""] = 1m,
        ["n"] = 1e-9m,
        ["u"] = 1e-6m,
        ["m"] = 1e-3m,
        ["k"] = 1e3m,
        ["M"] = 1e6m,
        ["G"] = 1e9m,
        ["T"] = 1e12m,
        ["P"] = 1e15m,
        ["E"] = 1e18m,
        ["Ki"] = Kibi,
        ["Mi"] = Kibi * Kibi,
        ["Gi"] = Kibi * Kibi * Kibi,
        ["Ti"] = Kibi * Kibi * Kibi * Kibi,
        ["Pi"] = Kibi * Kibi * Kibi * Kibi * Kibi,
        ["Ei"] = Kibi * Kibi * Kibi * Kibi * Kibi * Kibi,
    };

    /// <summary>The amount in base units.</summary>
    /// <value>Bytes or cores; fractions of a core are exact.</value>
    public decimal Value => value;

    /// <summary>The amount in whole bytes, rounded up like in Kubernetes.</summary>
    /// <value>Bytes.</value>
    public long Bytes => (long)Math.Ceiling(Value);

    /// <summary>The amount in bytes; null if the text isn't a quantity.</summary>
    public static long? BytesOf(string? text) => TryParse(text, out var quantity) ? quantity.Bytes : null;

    /// <summary>Parses a quantity such as <c>512Mi</c> or <c>250m</c>.</summary>
    /// <exception cref="FormatException">The text isn't a Kubernetes quantity.</exception>
    public static Quantity Parse(string text) => TryParse(text, out var quantity)
        ? quantity
        : throw new FormatException($"\"{text}\" isn't a Kubernetes quantity such as 512Mi, 1Gi or 250m.");

    /// <summary>Parses a quantity. Returns false if the text isn't a quantity, or if the amount is negative.</summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out Quantity? quantity)
    {
        quantity = null;
        if (string.IsNullOrEmpty(text))
            return false;
        var unit = s_factors.Where(unit => text.EndsWith(unit.Key, StringComparison.Ordinal))
            .MaxBy(unit => unit.Key.Length);
        var style = NumberStyles.AllowDecimalPoint | (unit.Key == "" ? NumberStyles.AllowExponent : NumberStyles.None);
        if (!decimal.TryParse(text[..^unit.Key.Length], style, CultureInfo.InvariantCulture, out var number))
            return false;

        // Kubernetes stores 63 bits. Larger values could not be compared with those that the API server reports.
        if (number > long.MaxValue / unit.Value)
            return false;
        quantity = new Quantity(number * unit.Value, text);
        return true;
    }

    /// <summary>The quantity as it was written, which is the notation of Kubernetes.</summary>
    public override string ToString() => notation;

    /// <summary>
    /// The shortest notation of the amount, whichever way it was written. Kubernetes and its Pulumi provider regard
    /// only some notations of an amount as equal (1Gi and 1024Mi, but not 1073741824). With one notation for each
    /// amount, they and RedisInfra always agree on whether something has changed.
    /// </summary>
    public string ToCanonicalString()
    {
        // The API server rounds up to thousandths, too.
        var amount = Math.Ceiling(Value / Milli) * Milli;
        if (amount == 0)
            return "0";
        return s_factors
            .Where(unit => unit.Value >= Milli && amount % unit.Value == 0)
            .Select(unit => (amount / unit.Value).ToString("0", CultureInfo.InvariantCulture) + unit.Key)
            .OrderBy(text => text.Length)
            .ThenBy(text => text, StringComparer.Ordinal)
            .First();
    }
}

/// <summary>Marks an argument whose string is a <see cref="Quantity"/>. A stack file may write a number.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AmountAttribute : Attribute;

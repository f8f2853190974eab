using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace RedisInfra.Components;

/// <summary>
/// A Kubernetes quantity: bytes (<c>512Mi</c>, <c>1Gi</c>, <c>2G</c>) or cores (<c>250m</c>, <c>1.5</c>). See
/// resource.Quantity in the Kubernetes API reference.
/// </summary>
internal sealed class Quantity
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

    private readonly string _text;

    private Quantity(decimal value, string text)
    {
        Value = value;
        _text = text;
    }

    /// <summary>The amount in base units.</summary>
    /// <value>Bytes or cores; fractions of a core are exact.</value>
    public decimal Value { get; }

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
        var digits = 0;
        while (digits < text.Length && (char.IsAsciiDigit(text[digits]) || text[digits] == '.'))
            digits++;
        const NumberStyles plain = NumberStyles.AllowDecimalPoint;
        if (!decimal.TryParse(text[..digits], plain, CultureInfo.InvariantCulture, out var number))
            return false;
        if (!TryFactor(text[digits..], out var factor))
            return false;
        try
        {
            quantity = new Quantity(number * factor, text);
        }
        catch (OverflowException)
        {
            return false;
        }

        // Kubernetes stores 63 bits. Larger values could not be compared with those that the API server reports.
        if (quantity.Value <= long.MaxValue)
            return true;
        quantity = null;
        return false;
    }

    /// <summary>The quantity as it was written, which is the notation of Kubernetes.</summary>
    public override string ToString() => _text;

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

    private static bool TryFactor(string suffix, out decimal factor)
    {
        if (s_factors.TryGetValue(suffix, out factor))
            return true;
        if (suffix.Length < 2 || suffix[0] is not ('e' or 'E'))
            return false;
        if (!int.TryParse(suffix[1..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var exponent)
            || exponent is < -9 or > 18)
        {
            return false;
        }

        factor = 1m;
        for (var i = 0; i < Math.Abs(exponent); i++)
            factor = exponent > 0 ? factor * 10m : factor / 10m;
        return true;
    }
}

/// <summary>Marks an argument whose string is a <see cref="Quantity"/>. A stack file may write a number.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AmountAttribute : Attribute;

using System.Collections.Immutable;
using System.Globalization;
using Pulumi.Experimental;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// The official provider compares objects after a round trip through Kubernetes' types. That gives equal amounts the
/// same string if their notations are of one kind: 1Gi equals 1024Mi, but not 1073741824.
/// </summary>
internal static class Quantities
{
    private static readonly string[] s_binaryUnits = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];
    private static readonly string[] s_decimalUnits = ["m", "", "k", "M", "G", "T", "P", "E"];

    /// <summary>Whether the field is a quantity, and both values are the same one.</summary>
    public static bool AreSame(ImmutableArray<object> path, PropertyValue? old, PropertyValue? now)
    {
        var isQuantity = path is [.., "requests" or "limits" or "capacity", _] or [.., "sizeLimit"];
        return isQuantity && Parse(old) is { } amount && amount == Parse(now);
    }

    private static (decimal Amount, bool IsBinary)? Parse(PropertyValue? value)
    {
        if (value is null || !value.TryGetString(out var text))
            return null;
        var unit = text!.TrimStart("0123456789.".ToCharArray());
        if (!decimal.TryParse(text[..^unit.Length], CultureInfo.InvariantCulture, out var number))
            return null;
        if (Array.IndexOf(s_decimalUnits, unit) is >= 0 and var thousands)
            return (number * Power(1000, thousands) / 1000, false);
        if (Array.IndexOf(s_binaryUnits, unit) is >= 0 and var kibis)
            return (number * Power(1024, kibis), true);
        return null;
    }

    private static decimal Power(decimal factor, int exponent) =>
        Enumerable.Repeat(factor, exponent).Aggregate(1m, decimal.Multiply);
}

using System.Globalization;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Deploy;

/// <summary>A step of an update that has begun.</summary>
/// <param name="StartedAt">A timestamp of the update's clock.</param>
internal sealed partial record RunningStep(string Urn, string Op, long StartedAt)
{
    /// <summary>The latest progress message of the resource's provider; "" for none.</summary>
    public string Progress { get; init; } = "";

    public string Title => $"{PlannedStep.SignOf(Op)} {PlannedStep.TitleOf(Urn)}";

    public double? Fraction => FractionIn(Progress);

    /// <summary>The finished part from 0 to 1, if the message counts something. Pulumi only carries strings.</summary>
    public static double? FractionIn(string progress)
    {
        if (Counter().Match(progress) is not { Success: true } counter)
            return null;

        // "restart 3 of 8" counts the restart that is still running.
        var done = Number("count") - (counter.Groups["restart"].Success ? 1 : 0);
        return Math.Clamp(done / Math.Max(1, Number("total")), 0, 1);

        double Number(string name) => double.Parse(counter.Groups[name].Value, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex("""
        ^(?<restart>restart)\ (?<count>[0-9]+)\ of\ (?<total>[0-9]+)
        | (?<count>[0-9][0-9,]*)\ of\ (?<total>[0-9][0-9,]*)\ (slot|key|pods\ ready)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Counter();
}

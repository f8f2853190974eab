using System.CommandLine;
using System.Globalization;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Cli.Options;

/// <summary>An option with a number or a duration within a range. An invalid value becomes a finding.</summary>
internal sealed class NumberOption(string name, string description, string helpName, double min, double max)
{
    public Option<string?> Option { get; } = new(name) { Description = description, HelpName = helpName };

    public static NumberOption Create(string name, string description, double min, double max) =>
        new(name, description, "N", min, max);

    public static NumberOption Duration(string name, string description, TimeSpan min, TimeSpan max) =>
        new(name, description, "TIME", min.TotalSeconds, max.TotalSeconds);

    /// <summary>The number; null when it is missing or invalid.</summary>
    public double? Read(ParseResult parsed, Findings findings)
    {
        var text = parsed.GetValue(Option);
        if (text is null)
            return null;

        var isNumber = double.TryParse(
            text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number);
        if (isNumber && IsInRange(number))
            return number;

        Refuse(text, string.Create(CultureInfo.InvariantCulture, $"{min} to {max}"), findings);
        return null;
    }

    /// <summary>A whole number; null when it is missing or invalid.</summary>
    public int? ReadWhole(ParseResult parsed, Findings findings)
    {
        var number = Read(parsed, findings);
        if (number is null || number == Math.Floor(number.Value))
            return (int?)number;

        Refuse(parsed.GetValue(Option)!, string.Create(CultureInfo.InvariantCulture, $"{min} to {max}, whole"),
            findings);
        return null;
    }

    /// <summary>The duration; null when it is missing or invalid.</summary>
    public TimeSpan? ReadDuration(ParseResult parsed, Findings findings)
    {
        var text = parsed.GetValue(Option);
        if (text is null)
            return null;

        if (DurationText.TryParse(text, out var duration) && IsInRange(duration.TotalSeconds))
            return duration;

        Refuse(text, string.Create(CultureInfo.InvariantCulture,
            $"{min:0}s to {TimeSpan.FromSeconds(max).TotalHours:0}h with its unit"), findings);
        return null;
    }

    private bool IsInRange(double number) => number >= min && number <= max;

    private void Refuse(string text, string range, Findings findings) =>
        findings.Invalid(Option.Name, $"\"{text}\" isn't {range}.", "Use such a value, or leave the option out.");
}

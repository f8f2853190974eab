using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// The ordinary kinds of validation, each with one code. <c>Require…</c> checks a value, and <c>Add…</c> reports what
/// the caller has found. A reason is a complete sentence; give one if the rule isn't obvious.
/// </summary>
internal static class ViolationKinds
{
    public static void RequireRange(
        this Violations violations, string argument, int value, int min, int max, string? reason = null)
    {
        if (value >= min && value <= max)
            return;
        var remedy = min == max ? $"Use {min}." : $"Use a value from {min} to {max}.";
        violations.AddOutOfRange(argument, value, isTooSmall: value < min, reason, remedy);
    }

    public static void RequireAtLeast(
        this Violations violations, string argument, int value, int min, string? reason = null)
    {
        if (value < min)
            violations.AddOutOfRange(argument, value, isTooSmall: true, reason, $"Use {min} or more.");
    }

    /// <summary>Checks the size of a group that decides by majority.</summary>
    public static void RequireOdd(
        this Violations violations, string argument, int value, int min, int max, string reason)
    {
        if (value >= min && value <= max && int.IsOddInteger(value))
            return;
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The value {value} isn't allowed.", reason,
            $"Use an odd number from {min} to {max}.");
    }

    public static void RequireRange(
        this Violations violations, string argument, TimeSpan value, TimeSpan min, TimeSpan max, string? reason = null)
    {
        if (value >= min && value <= max)
            return;
        violations.Add(
            ArgumentErrors.InvalidValue, argument,
            $"The duration {Format(value)} is too {(value < min ? "short" : "long")}.", reason,
            $"Use a duration from {Format(min)} to {Format(max)}.");
    }

    /// <summary>Checks the range of a duration that ends up in a setting whose unit is seconds.</summary>
    public static void RequireWholeSeconds(
        this Violations violations, string argument, TimeSpan value, TimeSpan min, TimeSpan max, string? reason = null)
    {
        if (value.Ticks % TimeSpan.TicksPerSecond == 0)
        {
            violations.RequireRange(argument, value, min, max, reason);
            return;
        }

        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The duration {Format(value)} has a fraction of a second.",
            remedy: $"Use whole seconds from {Format(min)} to {Format(max)}.");
    }

    public static void RequireOneOf(
        this Violations violations, string argument, string value, IReadOnlyCollection<string> choices)
    {
        if (choices.Contains(value))
            return;
        var nearest = Spelling.Nearest(value, choices);
        violations.Add(
            ArgumentErrors.InvalidValue, argument,
            $"The value \"{value}\" isn't one of the choices: {string.Join(", ", choices)}.",
            remedy: nearest is null ? "Use one of these." : $"Did you mean \"{nearest}\"?");
    }

    public static void RequireUnique(
        this Violations violations, string argument, IEnumerable<string> values, string? reason = null)
    {
        var repeated = values.CountBy(value => value, StringComparer.Ordinal).Where(entry => entry.Value > 1);
        foreach (var (value, count) in repeated)
            violations.Add(ArgumentErrors.Duplicate, argument, $"The entry \"{value}\" appears {count} times.", reason);
    }

    /// <summary>Reports a name that breaks <paramref name="rule"/>, which says what valid names look like.</summary>
    public static void AddInvalidName(
        this Violations violations, string? argument, string name, string rule,
        string remedy = "Choose another name.") =>
        violations.Add(ArgumentErrors.InvalidValue, argument, $"The name \"{name}\" isn't valid.", rule, remedy);

    public static void AddReservedName(this Violations violations, string argument, string name) =>
        violations.Add(
            ArgumentErrors.InvalidValue, argument,
            $"The component uses the name \"{name}\" itself.",
            remedy: "Choose another name.");

    /// <summary>
    /// Reports a value that isn't what was <paramref name="expected"/>, such as "an absolute path". The value is shown,
    /// so it must not be a password.
    /// </summary>
    public static void AddMalformed(
        this Violations violations, string argument, string value, string expected, string remedy) =>
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The value \"{value}\" isn't {expected}.", remedy: remedy);

    public static void AddMissing(this Violations violations, string argument, string reason, string? remedy = null) =>
        violations.Add(ArgumentErrors.Missing, argument, "A value is required.", reason, remedy);

    /// <summary>Reports an argument that can't be set under a <paramref name="condition"/>: "`Tls` is set".</summary>
    public static void AddConflict(
        this Violations violations, string argument, string condition, string reason, string? remedy = null) =>
        violations.Add(
            ArgumentErrors.Conflict, argument, $"This setting can't be used when {condition}.", reason, remedy);

    private static void AddOutOfRange(
        this Violations violations, string argument, int value, bool isTooSmall, string? reason, string remedy) =>
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The value {value} is too {(isTooSmall ? "small" : "large")}.",
            reason, remedy);

    /// <summary>The duration in the largest unit that shows it exactly: "500 ms", "90 s", "12 h".</summary>
    private static string Format(TimeSpan time)
    {
        if (time >= TimeSpan.FromHours(1) && time.Ticks % TimeSpan.TicksPerHour == 0)
            return $"{(long)time.TotalHours} h";
        if (time >= TimeSpan.FromMinutes(1) && time.Ticks % TimeSpan.TicksPerMinute == 0)
            return $"{(long)time.TotalMinutes} min";
        if (time > TimeSpan.Zero && time < TimeSpan.FromSeconds(1))
            return string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds:0.###} ms");
        return string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s");
    }
}

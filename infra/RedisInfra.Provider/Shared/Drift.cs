using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>The difference between servers and their declaration.</summary>
/// <param name="HasWork">Whether <c>up</c> has something to do; null while the difference may still disappear by
/// itself.</param>
/// <param name="Warnings">Differences to report, above all those that <c>up</c> can't correct.</param>
internal sealed record Drift(bool? HasWork, ImmutableArray<Diagnostic> Warnings)
{
    public static Drift None { get; } = new(false, []);

    public static Drift Work { get; } = new(true, []);

    public static Drift Unsettled { get; } = new(null, []);

    /// <summary>A difference that stays until somebody removes its cause.</summary>
    public static Drift Stuck(params IEnumerable<Diagnostic> why) =>
        new(false, [.. why.Select(finding => finding with { Severity = Severity.Warning })]);

    /// <summary>It isn't known whether there is a difference, so <c>up</c> has to check again.</summary>
    public static Drift Unknown(params IEnumerable<Unchecked> parts) => Work with { Unchecked = [.. parts] };

    /// <summary>The parts that couldn't be looked at.</summary>
    public ImmutableArray<Unchecked> Unchecked { get; init; } = [];
}

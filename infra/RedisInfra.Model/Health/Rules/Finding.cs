using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>One cause for which a deployment isn't ok, or a note.</summary>
/// <param name="Message">
/// The message without the names of <see cref="Subjects"/>, so that the findings of many pods can be merged. If its
/// <c>Where</c> is "", the subjects are filled in there.
/// </param>
public sealed record Finding(HealthLevel Level, Diagnostic Message)
{
    /// <summary>The pods or objects that the finding is about; empty if its message names them.</summary>
    public ImmutableArray<string> Subjects { get; init; } = [];

    public UpAction Action { get; init; }

    /// <summary>What <see cref="UpAction.RevertWithConsent"/> gives up, as a noun phrase.</summary>
    public string? Loss { get; init; }

    /// <summary>The UIDs of the pods whose writes would be lost. A consent only applies to these pods.</summary>
    public ImmutableArray<string> LossUids { get; init; } = [];

    /// <summary>The complete message.</summary>
    public Diagnostic ToDiagnostic()
    {
        if (Subjects.IsEmpty)
            return Message;
        var subjects = Amounts.List(Subjects);
        return Message.Where.Length == 0 ? Message with { Where = subjects } : Message with { Argument = subjects };
    }

    /// <inheritdoc/>
    public override string ToString() => ToDiagnostic().ToString();

    /// <summary>Merges the findings that have the same message. The messages keep their order.</summary>
    public static IEnumerable<Finding> Merge(IEnumerable<Finding> findings)
    {
        foreach (var same in findings.GroupBy(finding => (finding.Message, finding.Action, finding.Loss)))
        {
            var subjects = same.SelectMany(finding => finding.Subjects).Distinct().Order(StringComparer.Ordinal);
            yield return same.First() with { Level = same.Max(finding => finding.Level), Subjects = [.. subjects] };
        }
    }

    /// <summary>
    /// The findings as they are shown to people: a finding that only differs in numbers for many shards appears once.
    /// </summary>
    public static IEnumerable<(Finding Finding, Diagnostic Message)> Summarize(IEnumerable<Finding> findings) =>
        Excerpt.Merge(findings, finding => finding.ToDiagnostic(), finding => (finding.Level, finding.Action));

    /// <summary>A finding about one pod or object, which can be merged with the same finding about others.</summary>
    internal static Finding About(
        string subject, HealthLevel level, DiagnosticDescriptor error, string? text = null, string? remedy = null) =>
        new(level, error.At("", text, remedy: remedy)) { Subjects = [subject] };
}

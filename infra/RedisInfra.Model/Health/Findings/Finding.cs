using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Findings;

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

/// <summary>The health of a deployment. The highest level among its findings counts.</summary>
public enum HealthLevel
{
    /// <summary>Everything that is declared exists and works. A finding with this level is only a note.</summary>
    Ok,

    /// <summary>The deployment serves, but one ordinary event would cost data or service.</summary>
    AtRisk,

    /// <summary>Something couldn't be checked, so the deployment may be failing.</summary>
    Unknown,

    /// <summary>Some clients get errors or wrong data now.</summary>
    Failing,
}

/// <summary>What <c>up</c> does about a finding.</summary>
public enum UpAction
{
    /// <summary>It only warns: the finding is about the state of servers or nodes, and not about the objects.</summary>
    Warn,

    /// <summary>It reverts the change, after a refresh. It fails at its end if the finding is still there.</summary>
    Revert,

    /// <summary>Reverting the change may lose writes, so it only begins with the user's consent.</summary>
    RevertWithConsent,

    /// <summary>Only a person can repair this. It makes all other changes, and then fails.</summary>
    Fail,

    /// <summary>Reverting the change would delete pods or volumes, so it doesn't begin.</summary>
    Refuse,
}

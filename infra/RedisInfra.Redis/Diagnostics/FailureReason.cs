namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// Why something has failed, for the finding that reports the consequence. A failure that has findings of its own is
/// never quoted: the text only refers to these findings, and they are listed after the consequence.
/// </summary>
/// <param name="Text">A clause, or the message of a foreign error.</param>
public sealed record FailureReason(string Text)
{
    /// <summary>The findings to which the text refers.</summary>
    public IReadOnlyList<Diagnostic> Findings { get; init; } = [];

    /// <summary>The reason that an exception gives. Its text has no full stop at the end.</summary>
    public static FailureReason From(Exception exception)
    {
        var findings = FindingsIn(exception);
        if (findings.Count == 0)
            return new(exception.Message.TrimEnd('.'));

        var codes = findings.Select(finding => finding.Code).Distinct();
        return new($"see {string.Join(", ", codes)}") { Findings = findings };
    }

    /// <summary>A message with one finding a line: the consequence, and then the findings of this reason.</summary>
    public string ToMessage(Diagnostic consequence) =>
        string.Join('\n', Excerpt.Merge(Findings).Prepend(consequence));

    internal static IReadOnlyList<Diagnostic> FindingsIn(Exception? exception) => exception switch
    {
        DiagnosticException refusal => refusal.Diagnostics,
        StoppedException stopped => stopped.Diagnostics,
        _ => [],
    };
}

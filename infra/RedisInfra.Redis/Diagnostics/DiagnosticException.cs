namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// A refusal, with all findings at once, one a line. It fails a preview. For something that couldn't be checked, throw
/// <see cref="UnreachableException"/>.
/// </summary>
public class DiagnosticException : Exception
{
    /// <summary>Creates an exception for <paramref name="diagnostics"/>.</summary>
    public DiagnosticException(params IReadOnlyList<Diagnostic> diagnostics)
        : base(string.Join(Environment.NewLine, Excerpt.Merge(diagnostics))) => Diagnostics = diagnostics;

    /// <summary>All findings, in the order of their places. The message merges those that repeat.</summary>
    public IReadOnlyList<Diagnostic> Diagnostics { get; }

    /// <summary>Whether one of the findings was created by <paramref name="descriptor"/>.</summary>
    public bool Has(DiagnosticDescriptor descriptor) => Diagnostics.Any(finding => finding.Is(descriptor));

    /// <summary>An exception of the same kind, with other findings.</summary>
    public DiagnosticException With(IReadOnlyList<Diagnostic> findings) =>
        this is UnreachableException ? new UnreachableException(findings) : new DiagnosticException(findings);

    /// <summary>An exception of the same kind, in which the findings of one descriptor have another remedy.</summary>
    public DiagnosticException WithRemedy(DiagnosticDescriptor descriptor, string remedy)
    {
        var findings = Diagnostics
            .Select(finding => finding.Is(descriptor) ? finding with { Remedy = remedy } : finding)
            .ToList();
        return With(findings);
    }
}

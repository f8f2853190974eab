namespace RedisInfra.Model.Diagnostics;

/// <summary>
/// A refusal, with all findings at once, one a line. It fails a preview. For something that couldn't be checked, throw
/// <see cref="UnreachableException"/>.
/// </summary>
public class DiagnosticException : Exception
{
    /// <summary>Creates an exception for <paramref name="diagnostics"/>.</summary>
    public DiagnosticException(params IReadOnlyList<Diagnostic> diagnostics)
        : base(string.Join(Environment.NewLine, diagnostics)) => Diagnostics = diagnostics;

    /// <summary>The findings, in the order of their places.</summary>
    public IReadOnlyList<Diagnostic> Diagnostics { get; }

    /// <summary>An exception of the same kind, whose findings have other advice.</summary>
    public DiagnosticException WithFix(string fix)
    {
        var findings = Diagnostics.Select(finding => finding with { Fix = fix }).ToList();
        return this is UnreachableException ? new UnreachableException(findings) : new DiagnosticException(findings);
    }
}

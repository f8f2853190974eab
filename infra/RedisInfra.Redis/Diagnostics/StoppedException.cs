namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// Work that had begun didn't reach its end. Unlike after a refusal, something may have changed, and running the
/// command again continues.
/// </summary>
public class StoppedException : Exception
{
    /// <summary>Creates an exception whose message has one finding a line.</summary>
    /// <param name="findings">What was done and what is left, followed by related findings.</param>
    /// <param name="inner">What stopped the work. If it has findings of its own, they are added.</param>
    public StoppedException(IReadOnlyList<Diagnostic> findings, Exception? inner = null)
        : base(message: null, inner) => Diagnostics = [.. findings, .. FailureReason.FindingsIn(inner)];

    /// <inheritdoc/>
    public override string Message => string.Join(Environment.NewLine, Excerpt.Merge(Diagnostics));

    /// <summary>All findings. The first one describes the state.</summary>
    public IReadOnlyList<Diagnostic> Diagnostics { get; }

    /// <summary>A sentence that says why work has stopped, and never repeats another finding.</summary>
    public static string Explain(Exception cause) =>
        FailureReason.FindingsIn(cause).Count > 0 ? "The following errors say why." : Explain(cause.Message);

    /// <summary>A sentence that says why work has stopped.</summary>
    /// <param name="reason">A clause, or the message of a foreign error.</param>
    public static string Explain(string reason) => $"Reason: {reason.TrimEnd('.')}.";
}

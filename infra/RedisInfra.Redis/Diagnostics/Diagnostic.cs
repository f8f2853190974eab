namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// One finding about a declaration or an observation. <see cref="DiagnosticDescriptor.At"/> creates it. Text, cause and
/// remedy are complete sentences.
/// </summary>
/// <param name="Code">"RI" and four digits, as listed in docs/reference/errors.md.</param>
/// <param name="Where">The place as the user knows it: <c>RedisCluster "cache"</c>, <c>Pulumi.dev.yaml</c>.</param>
/// <param name="Text">What happened: <c>The value 2 is too small.</c></param>
/// <param name="Cause">Why that happened, or why it is refused. May be empty.</param>
/// <param name="Remedy">What to do: <c>Use 3 or more.</c></param>
/// <param name="Severity">The severity; an error by default.</param>
public sealed record Diagnostic(
    string Code, string Where, string Text, string Cause, string Remedy, Severity Severity = Severity.Error)
{
    /// <summary>What to do, with a link to each page that it names.</summary>
    public string Remedy { get; init => field = Docs.Link(value); } = Docs.Link(Remedy);

    /// <summary>
    /// The path of the argument or key at fault, if there is one: <c>Pools["a"].Port</c> in a component,
    /// <c>redis-infra:redis.orders.shards</c> in a stack file. The message shows it after <see cref="Where"/>.
    /// </summary>
    public string? Argument { get; init; }

    /// <summary>
    /// The message for the user: <c>RI2003 RedisCluster "cache": Shards: The value 2 is too small. ….</c>
    /// </summary>
    public override string ToString()
    {
        var location = Argument is null ? Where : $"{Where}: {Argument}";
        var sentences = new[] { Cause, Remedy }.Where(part => part.Length > 0).Aggregate(Text, Append);
        return location == "" ? $"{Code} {sentences}" : $"{Code} {location}: {sentences}";
    }

    /// <summary>Whether the finding was created by <paramref name="descriptor"/>.</summary>
    public bool Is(DiagnosticDescriptor descriptor) => Code == descriptor.Code;

    /// <summary>A part that quotes whole lines ends with a line break, and needs no space after it.</summary>
    private static string Append(string message, string part) =>
        message.EndsWith('\n') ? message + part : $"{message} {part}";
}

public enum Severity
{
    /// <summary>Useful to know; nothing is stopped.</summary>
    Info,

    /// <summary>Allowed, but probably a mistake; nothing is stopped.</summary>
    Warning,

    /// <summary>Refused: nothing is changed until it is fixed.</summary>
    Error,
}

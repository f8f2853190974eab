namespace RedisInfra.Model.Diagnostics;

/// <summary>
/// One finding about a declaration or an observation: code, place, what is wrong, why, and how to fix it.
/// docs/reference/errors.md lists the codes: RI1 stack files and configuration, RI2 component arguments, RI3 Redis
/// and its topology, RI4 Kubernetes, RI5 state, RI6 lab and command line, RI7 backups, RI8 takeovers.
/// </summary>
/// <param name="Code">"RI" and four digits; never changes, so that it can be looked up.</param>
/// <param name="Where">The place as the user knows it: <c>RedisCluster "cache"</c>,
/// <c>Pulumi.dev.yaml</c>.</param>
/// <param name="What">The declared or observed fact, as a clause: <c>Shards = 2</c>.</param>
/// <param name="Why">The reason why that is wrong, as a clause:
/// <c>a Redis Cluster needs at least 3 masters to elect one</c>.</param>
/// <param name="Fix">The instruction to fix it, as a sentence without its full stop.</param>
/// <param name="Severity">The severity; an error by default.</param>
public sealed record Diagnostic(
    string Code, string Where, string What, string Why, string Fix, Severity Severity = Severity.Error)
{
    /// <summary>
    /// The path of the argument or key at fault, if there is one: <c>Pools["a"].Port</c> in a component,
    /// <c>redis-infra:redis.orders.shards</c> in a stack file. The message shows it after <see cref="Where"/>.
    /// </summary>
    public string? Argument { get; init; }

    /// <summary>
    /// The message for the user: <c>RI2003 RedisCluster "cache": Shards: The value 2 is too small. ….</c>
    /// </summary>
    public override string ToString() =>
        IsPlain ? $"{Code} {Place}: {Sentences}" : $"{Code} {Where}: {What}, but {Why}. {Fix}.";

    /// <summary>Whether the finding was created by <paramref name="descriptor"/>.</summary>
    public bool Is(DiagnosticDescriptor descriptor) => Code == descriptor.Code;

    [System.Text.Json.Serialization.JsonInclude]
    internal bool IsPlain { get; init; }

    private string Place => Argument is null ? Where : $"{Where}: {Argument}";

    private string Sentences => new[] { Why, Fix }.Where(part => part.Length > 0).Aggregate(What, Append);

    /// <summary>A part that quotes whole lines ends with a line break, and needs no space after it.</summary>
    private static string Append(string message, string part) =>
        message.EndsWith('\n') ? message + part : $"{message} {part}";
}

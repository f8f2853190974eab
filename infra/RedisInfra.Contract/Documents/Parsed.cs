using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Documents;

/// <summary>The answer of a reader: a value, that the document is absent, or why it is unreadable.</summary>
/// <param name="Value">Null if the document is absent or unreadable.</param>
/// <param name="Flaw">Why the document is unreadable, as a clause that follows its name; otherwise null.</param>
public sealed record Parsed<T>(T? Value, string? Flaw) where T : class
{
    /// <summary>Whether the format number proves that the document is from a newer version.</summary>
    public bool IsNewer { get; init; }

    public bool IsAbsent => Value is null && Flaw is null;

    internal static Parsed<T> Absent { get; } = new(Value: null, Flaw: null);

    /// <summary>The value, or null if it is absent. An unreadable document counts as a failed request.</summary>
    /// <param name="name">The document within a sentence: "the list of members".</param>
    /// <exception cref="IOException">The document is unreadable.</exception>
    public T? OrFail(string name) => Flaw is null ? Value : throw new IOException($"{name} {Flaw}");

    /// <summary>The value, or null if it is absent. An unreadable document blocks the step that needs it.</summary>
    /// <param name="where">The place of the document.</param>
    /// <param name="name">The document at the start of a sentence: "The record of the restore".</param>
    /// <param name="wayOut">What to do if no version can read it, as a clause: "see docs/…".</param>
    /// <exception cref="DiagnosticException">The document is unreadable.</exception>
    public T? OrRefuse(string where, string name, string wayOut)
    {
        if (Flaw is null)
            return Value;

        throw new DiagnosticException(SharedErrors.RecordUnusable.At(
            where, $"{name} {Flaw}.",
            remedy: $"Use the newest version of RedisInfra that was used for this deployment. Otherwise, {wayOut}."));
    }

    /// <summary>The answer for a document that exists, and that is unreadable if it has no value.</summary>
    internal static Parsed<T> Existing(T? value) =>
        new(value, value is null ? "is damaged, or is from a newer version of RedisInfra" : null);
}

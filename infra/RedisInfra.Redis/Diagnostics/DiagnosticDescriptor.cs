namespace RedisInfra.Redis.Diagnostics;

/// <summary>
/// The one declaration of an error or a warning. All descriptors are fields of the classes <c>XErrors</c> in
/// the folders Errors, and docs/reference/errors.md is generated from them. Each string has complete sentences.
/// Cases in which the user does the same thing share a descriptor, unless the program has to tell them apart.
/// </summary>
/// <param name="Code">"RI" and four digits. A code never changes, so that users can look it up.</param>
/// <param name="Text">What happened, in general: <c>Some slots have no owner.</c></param>
/// <param name="Cause">Why that happens, or why it is refused. Empty if the text says everything.</param>
/// <param name="Remedy">What to do. It must be safe in the worst situation in which the error can appear.</param>
/// <param name="Severity">The severity; an error by default.</param>
public sealed record DiagnosticDescriptor(
    string Code, string Text, string Cause, string Remedy, Severity Severity = Severity.Error)
{
    /// <summary>Creates a finding of this kind.</summary>
    /// <param name="where">The place as the user knows it: <c>RedisCluster "cache"</c>.</param>
    /// <param name="text">What happened here, with names and numbers; <see cref="Text"/> by default.</param>
    /// <param name="cause">A cause that is more exact than <see cref="Cause"/>, if one is known.</param>
    /// <param name="remedy">A remedy with names or numbers, instead of <see cref="Remedy"/>.</param>
    public Diagnostic At(string where, string? text = null, string? cause = null, string? remedy = null) =>
        new(Code, where, text ?? Text, cause ?? Cause, remedy ?? Remedy, Severity);
}

using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Decides whether this version can read a resource in the Pulumi state. An unknown input, property or value makes the
/// resource unreadable, because a guard may depend on it. Unknown outputs are ignored.
/// </summary>
internal static class StateFormat
{
    /// <summary>Raise it when an older version would misread the state although it knows all inputs.</summary>
    public const int Current = 1;

    // Names that begin with "__" are in no diff, so a new version number causes no update.
    public const string FormatInput = "__format";
    public const string VersionInput = "__writtenBy";

    /// <summary>The first version whose resources have today's types and parents.</summary>
    private const string OldestUpgradable = "1.0.0-alpha.0";

    /// <summary>Adds the format and the version to checked inputs, which Pulumi also saves without an update.</summary>
    public static PropertyBag Stamp(IDictionary<string, PropertyValue> inputs) => inputs.ToImmutableDictionary()
        .SetItem(FormatInput, new(Current))
        .SetItem(VersionInput, new(PackageRelease.Version));

    /// <summary>Returns RI5003 if the resource is unreadable, and null if it can be read.</summary>
    /// <param name="name">The name of the resource.</param>
    /// <param name="type">Its type token.</param>
    /// <param name="inputs">Its inputs in the state.</param>
    public static Diagnostic? Check(string name, string type, PropertyBag inputs)
    {
        if ((FindProblemInPart(type, inputs) ?? FindMismatch(type, inputs)) is not { } problem)
            return null;

        var own = PackageRelease.Version;
        var refusal = StateErrors.Unreadable.At(
            name, $"RedisInfra {own} can't read this resource in the state of the stack. {problem}");
        if (CheckAge(name, inputs) is { } tooOld)
            return refusal with { Remedy = tooOld.Remedy };

        var writer = inputs.Text(VersionInput) ?? own;
        return !ProviderRelease.IsNewer(writer, own) ? refusal : refusal with
        {
            Remedy = $"Use RedisInfra {writer} or newer. To go back to {own}, first use {writer} to remove the "
                + $"settings that {own} doesn't have.",
        };
    }

    /// <summary>
    /// Returns RI5004 if the resource is too old for an update. It may still be read, refreshed and deleted.
    /// </summary>
    public static Diagnostic? CheckAge(string name, PropertyBag inputs) =>
        inputs.Text(VersionInput) is { } writer && ProviderRelease.IsNewer(OldestUpgradable, writer)
            ? StateErrors.NeedsAdoption.At(name, $"RedisInfra {writer} has deployed it, with other Pulumi resources.")
            : null;

    /// <exception cref="DiagnosticException">RI5003: the resource is unreadable.</exception>
    public static void Require(string name, string type, PropertyBag inputs)
    {
        if (Check(name, type, inputs) is { } refusal)
            throw new DiagnosticException(refusal);
    }

    /// <summary>Whether the records among some of the inputs of a resource can be read.</summary>
    public static bool CanReadPart(string type, PropertyBag inputs) => FindProblemInPart(type, inputs) is null;

    /// <summary>Checks the type, the format and the records, which needn't be all inputs of the resource.</summary>
    private static string? FindProblemInPart(string type, PropertyBag inputs)
    {
        if (ObjectSchema.Find(type) is not { } schema)
            return $"Its type {type} is unknown.";

        try
        {
            if (inputs.Read<int>(FormatInput) is > Current and var format)
                return $"It has the newer format {format}.";
            foreach (var (input, record) in InputRecords.TypesIn(schema, inputs))
                inputs.Read(input, record);
            return null;
        }
        catch (DiagnosticException malformed)
        {
            return Describe(malformed.Diagnostics[0]);
        }
    }

    /// <summary>Compares all inputs of a resource with the schema of its type, which must be known.</summary>
    private static string? FindMismatch(string type, PropertyBag inputs)
    {
        var mismatches = ObjectSchema.Find(type)!.FindMismatches(inputs);
        if (inputs.Find("kubernetes") is { } kubernetes && kubernetes.TryGetMap(out var target))
            mismatches = mismatches.Concat(ObjectSchema.For<KubernetesTargetArgs>().FindMismatches(target));
        return mismatches.Select(Describe).FirstOrDefault();
    }

    private static string Describe(Diagnostic invalid) => $"Its {invalid.Where} doesn't fit. {invalid.Cause}";
}

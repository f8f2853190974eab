using System.Collections.Immutable;
using Pulumi.Experimental.Provider;
using RedisInfra.Embedded.Engine.State;

namespace RedisInfra.Embedded.Engine.Deploy;

/// <summary>
/// A step for the display. Old is the resource before it: null when it is created, read or imported. New is the
/// resource after it: null when it is deleted, or when a refresh didn't find it. In a preview outputs may be unknown
/// and the id empty. For a refresh, Old and New show the difference that it found.
/// </summary>
internal sealed record StepMetadata(StepOp Op, string Urn, string Type, ResourceState? Old, ResourceState? New)
{
    /// <summary>Whether the provider found a difference. Changed outputs alone, such as a status, aren't one.</summary>
    public bool HasChanges { get; init; }

    /// <summary>The inputs that cause a replacement.</summary>
    public ImmutableArray<string> ReplaceKeys { get; init; } = [];

    /// <summary>The changed inputs, if the provider named them.</summary>
    public ImmutableArray<string> Diffs { get; init; } = [];

    /// <summary>Differences by property path; empty when the provider gave none, then inputs are compared.</summary>
    public ImmutableSortedDictionary<string, PropertyDiffKind> DetailedDiff { get; init; } =
        ImmutableSortedDictionary<string, PropertyDiffKind>.Empty;

    public ResourceState Resource => New ?? Old!;

    /// <summary>Whether this is a default provider. These are in the state, but they aren't shown or counted.</summary>
    public bool IsDefaultProvider => Steps.Urns.IsDefaultProvider(Urn);
}

using RedisInfra.Embedded.Engine.Deploy;
using RedisInfra.Embedded.Engine.State;

namespace RedisInfra.Embedded.Engine.Steps;

/// <summary>
/// A change of one resource, as data: created by the planner and carried out by the executor. <c>New</c> has the
/// desired inputs and options, and the outputs as far as they are known before.
/// </summary>
internal sealed record Step(StepOp Op, ResourceState? Old, ResourceState? New)
{
    public Difference Difference { get; init; } = Difference.None;

    /// <summary>
    /// Whether this is a deletion before the replacement: the resource stays in the state, so that references to it
    /// stay valid.
    /// </summary>
    public bool KeepsPlaceholder { get; init; }

    /// <summary>The id of the existing resource that is read or imported.</summary>
    public string ReadId { get; init; } = "";

    /// <summary>The operation of an earlier run that this step completes.</summary>
    public PendingOperation? Resumes { get; init; }

    /// <summary>
    /// Whether the resource is only removed from the state: it was deleted together with another one, or is kept.
    /// </summary>
    public bool OnlyForgets { get; init; }

    public string Urn => (New ?? Old)!.Urn;

    public StepMetadata Describe() => new(Op, Urn, (New ?? Old)!.Type, Old, New)
    {
        HasChanges = Difference.HasChanges,
        ReplaceKeys = Difference.ReplaceKeys,
        Diffs = Difference.Diffs,
        DetailedDiff = Difference.Detailed,
    };
}

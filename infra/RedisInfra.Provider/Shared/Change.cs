using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>The creation or update of a resource.</summary>
/// <param name="Urn">The resource.</param>
/// <param name="Inputs">The declared inputs.</param>
/// <param name="Old">The inputs that were declared before; null when the resource is new.</param>
/// <param name="OldOutputs">The outputs before the change; empty when the resource is new.</param>
/// <param name="Outputs">The new outputs: those that were expected, to be completed.</param>
/// <param name="Timeout">The time limit; zero when none is set.</param>
internal sealed record Change<TInputs>(
    Urn Urn, TInputs Inputs, TInputs? Old, PropertyBag OldOutputs, Dictionary<string, PropertyValue> Outputs,
    TimeSpan Timeout) where TInputs : class
{
    public bool IsNew => OldOutputs.IsEmpty;

    /// <summary>The time limit, or <paramref name="usual"/> when none is set.</summary>
    public TimeSpan TimeoutOr(TimeSpan usual) => Timeout > TimeSpan.Zero ? Timeout : usual;

    /// <summary>
    /// Fails a preview whose move is refused for lack of memory, unless the servers restart before the move: they may
    /// get more.
    /// </summary>
    public void RefuseWhatDoesNotFit(IEnumerable<Diagnostic> refusals)
    {
        var found = refusals.Where(refusal =>
            refusal.Is(ServerErrors.KeyTooLargeForMemory) || refusal.Is(ServerErrors.NotEnoughMemory)).ToList();
        if (found.Count > 0
            && PropertyValues.Same(OldOutputs.Find("workloads"), Outputs.GetValueOrDefault("workloads")))
        {
            throw new DiagnosticException(found);
        }
    }
}

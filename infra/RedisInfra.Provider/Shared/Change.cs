using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>The creation or update of a resource.</summary>
/// <param name="Urn">The resource.</param>
/// <param name="Inputs">The declared inputs.</param>
/// <param name="OldInputs">The inputs that were declared before; null when the resource is new.</param>
/// <param name="OldOutputs">The outputs before the change; empty when the resource is new.</param>
/// <param name="Outputs">The new outputs. They start with the expected values, and the resource adds the rest.</param>
/// <param name="Timeout">The time limit; zero when none is set.</param>
internal sealed record Change<TInputs>(
    Urn Urn, TInputs Inputs, TInputs? OldInputs, PropertyBag OldOutputs, Dictionary<string, PropertyValue> Outputs,
    TimeSpan Timeout) where TInputs : class
{
    public bool IsNew => OldOutputs.IsEmpty;

    /// <summary>The time limit, or <paramref name="defaultTimeout"/> when none is set.</summary>
    public TimeSpan TimeoutOr(TimeSpan defaultTimeout) => Timeout > TimeSpan.Zero ? Timeout : defaultTimeout;

    /// <summary>
    /// Fails a preview whose move is refused for lack of memory, unless the servers restart before the move, because
    /// the restart may give them more memory.
    /// </summary>
    public void RefuseWhatDoesNotFit(IEnumerable<Diagnostic> refusals)
    {
        var lackOfMemory = refusals.Where(refusal =>
            refusal.Is(ServerErrors.KeyTooLargeForMemory) || refusal.Is(ServerErrors.NotEnoughMemory)).ToList();
        var restartsFirst = !PropertyValues.Same(OldOutputs.Find("workloads"), Outputs.GetValueOrDefault("workloads"));
        if (lackOfMemory.Count > 0 && !restartsFirst)
            throw new DiagnosticException(lackOfMemory);
    }
}

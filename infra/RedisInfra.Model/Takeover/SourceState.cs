using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover;

/// <summary>How the source differs from what the switch has left.</summary>
public sealed record SourceState
{
    /// <summary>The names of the pods that should be stopped, but may run.</summary>
    public IReadOnlyList<string> NotStopped { get; init; } = [];

    /// <summary>The masters that take writes.</summary>
    public IReadOnlyList<ServerLocation> Writable { get; init; } = [];

    /// <summary>The servers that may run, and whose fence couldn't be read.</summary>
    public IReadOnlyList<ServerLocation> Unreachable { get; init; } = [];

    public IReadOnlyList<ServiceDrift> Services { get; init; } = [];

    /// <summary>The old workloads and PVCs that still exist, each with its kind.</summary>
    public IReadOnlyList<string> Remaining { get; init; } = [];

    /// <summary>The Services through which clients may have written to other servers.</summary>
    public IEnumerable<DivertedAlias> Diversions =>
        Services.Select(service => service.Diversion).OfType<DivertedAlias>();

    /// <summary>Whether the pods of an old master are gone, so that nothing shows whether they have run.</summary>
    public bool HasRemovedPods { get; init; }

    /// <summary>Whether the old servers or their PVCs may have writes that the target lacks.</summary>
    public bool MayHaveNewWrites => Writable.Count > 0 || Diversions.Any() || (HasRemovedPods && Services.Count > 0);

    /// <summary>Whether old servers have to be fenced or stopped again.</summary>
    public bool HasReturned => NotStopped.Count > 0 || Writable.Count > 0;

    /// <summary>Refuses a repair that leaves writes behind, unless the user has allowed that.</summary>
    /// <exception cref="DiagnosticException">A diversion lacks consent.</exception>
    public void RequireConsent(TakeoverRequest request)
    {
        var refusals = Diversions.Select(diversion => diversion.Refusal(request.Target.Name, request.AllowDataLoss));
        if (refusals.OfType<Diagnostic>().ToList() is [_, ..] found)
            throw new DiagnosticException(found);
    }
}

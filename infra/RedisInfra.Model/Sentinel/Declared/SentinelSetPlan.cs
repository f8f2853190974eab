using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>The result of planning a declared set.</summary>
public abstract record SentinelSetPlan
{
    private SentinelSetPlan()
    {
    }

    /// <summary>The set is as declared and all Sentinels agree; there is nothing to do.</summary>
    public sealed record Settled : SentinelSetPlan;

    /// <summary>Steps to take in order; then observe again.</summary>
    /// <param name="All">The steps, one or more.</param>
    public sealed record Steps(ImmutableArray<SentinelSetStep> All) : SentinelSetPlan;

    /// <summary>Nothing can be done yet: Sentinel or a pod must finish first.</summary>
    /// <param name="Reasons">What must happen first.</param>
    public sealed record NotReady(ImmutableArray<Diagnostic> Reasons) : SentinelSetPlan;

    /// <summary>The change is refused.</summary>
    /// <param name="Reasons">The reasons.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Reasons) : SentinelSetPlan;
}

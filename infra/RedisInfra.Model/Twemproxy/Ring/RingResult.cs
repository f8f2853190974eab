using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The result of planning a change of a ring: one of the three below, never null.</summary>
public abstract record RingResult
{
    private RingResult()
    {
    }

    /// <summary>Both rings place every key at the same server.</summary>
    /// <param name="Warnings">Findings that don't prevent the change.</param>
    public sealed record Same(ImmutableArray<Diagnostic> Warnings) : RingResult;

    /// <summary>Keys must move.</summary>
    public sealed record Steps(RingPlan Plan) : RingResult;

    /// <summary>Refused, or the places of keys can't be computed.</summary>
    /// <param name="Diagnostics">Every reason.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Diagnostics) : RingResult;
}

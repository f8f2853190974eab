using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>What one step of a ring's change would do, and what would stop it.</summary>
/// <param name="Plan">The keys that would move.</param>
public sealed record RingVerdict(RingPlan Plan)
{
    /// <summary>The reasons not to begin that no consent can remove.</summary>
    public ImmutableArray<Diagnostic> Refusals { get; init; } = [];

    /// <summary>The losses of keys that need consent.</summary>
    public ImmutableArray<Risk> Losses { get; init; } = [];

    /// <summary>All reasons to refuse, with the codes that the consent lacks.</summary>
    public ImmutableArray<Diagnostic> RefusalsWith(Consent consent) =>
        [.. Refusals, .. Losses.Select(consent.Refusal).OfType<Diagnostic>()];
}

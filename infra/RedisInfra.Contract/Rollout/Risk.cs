using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Rollout;

/// <summary>A reason to refuse a change.</summary>
/// <param name="Kind">What would happen, which decides whether the user can allow it.</param>
/// <param name="Finding">The message. <see cref="Consent"/> adds how it can be allowed.</param>
public sealed record Risk(RiskKind Kind, Diagnostic Finding)
{
    /// <summary>
    /// The data that the user gives up by allowing it, as a noun phrase: "the 12 keys of cache-0". Null if the risk is
    /// that servers stop, and their data stays.
    /// </summary>
    public string? Loss { get; init; }
}

/// <summary>What a refused change would do.</summary>
public enum RiskKind
{
    /// <summary>The change loses keys. The user can allow that for this change, or for all changes.</summary>
    Loss,

    /// <summary>The change may stop the servers, but the user may know better, and can allow this change.</summary>
    Doubt,

    /// <summary>The change stops the servers, or makes them refuse writes. The user can't allow it.</summary>
    Outage,
}

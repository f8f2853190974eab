namespace RedisInfra.Contract.Rollout;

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

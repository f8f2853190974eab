namespace RedisInfra.Model.Rollout;

/// <summary>What a refused change would do.</summary>
public enum RiskKind
{
    /// <summary>It loses keys. That can be allowed for this change, or for all.</summary>
    Loss,

    /// <summary>It may stop the servers, but the user may know better. That can be allowed for this change.</summary>
    Doubt,

    /// <summary>It stops the servers, or their writes. That can't be allowed.</summary>
    Outage,
}

namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>What an agent knows about its member's server.</summary>
public enum MemberPhase
{
    /// <summary>It doesn't answer, so it may be a master.</summary>
    Silent,

    /// <summary>No server runs. The next one starts as a replica.</summary>
    Stopped,

    /// <summary>It loads or converts its data, as a replica.</summary>
    Loading,

    /// <summary>It answers.</summary>
    Running,
}

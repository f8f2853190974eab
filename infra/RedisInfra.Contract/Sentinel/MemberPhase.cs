namespace RedisInfra.Contract.Sentinel;

/// <summary>What an agent knows about its member's server.</summary>
public enum MemberPhase
{
    /// <summary>The server doesn't answer, so it may be a master.</summary>
    Unreachable,

    /// <summary>No server runs. The next one starts as a replica.</summary>
    Stopped,

    /// <summary>The server loads or converts its data, as a replica.</summary>
    Loading,

    /// <summary>The server answers.</summary>
    Running,
}

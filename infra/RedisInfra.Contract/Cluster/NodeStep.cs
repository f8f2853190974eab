namespace RedisInfra.Contract.Cluster;

/// <summary>What the agent of a cluster's member does next.</summary>
public enum NodeStep
{
    /// <summary>Nothing: something else has to happen first.</summary>
    Wait,

    /// <summary>Lets the server start.</summary>
    Start,

    /// <summary>Writes nodes.conf from what another member knows.</summary>
    RecoverIdentity,

    /// <summary>CLUSTER FAILOVER: the running master pauses writes until the replica has them all.</summary>
    SwitchOver,

    /// <summary>CLUSTER FAILOVER FORCE: a replica asks the other masters for votes, without its master.</summary>
    Elect,

    /// <summary>CLUSTER FAILOVER TAKEOVER: a replica becomes the master without an election.</summary>
    ForcePromotion,

    /// <summary>Lets the server stop.</summary>
    Stop,

    /// <summary>CLIENT PAUSE: the master holds writes back for a few seconds.</summary>
    PauseWrites,
}

namespace RedisInfra.Contract.Cluster;

/// <summary>Tells the agent of a replica to run CLUSTER FAILOVER, or the agent of a master to switch over.</summary>
/// <param name="Step">The kind of failover.</param>
/// <param name="Ticket">
/// The ticket from the receiver's last answer. It is valid once, so an old order can't be replayed.
/// </param>
/// <param name="Migrating">The slots that the master is migrating, by the id of their destination.</param>
/// <param name="Cause">The reason for the order, for the replica's history, as a clause that follows "because".</param>
internal sealed record FailoverOrder(NodeStep Step, string Ticket, Dictionary<string, string> Migrating, string Cause)
{
    /// <summary>In an order to a master, which then makes the switchover: the node ID of its successor.</summary>
    public string? Replica { get; init; }
}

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

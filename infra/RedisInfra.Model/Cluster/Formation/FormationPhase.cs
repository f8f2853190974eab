namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// The phases of forming, in order. Within a phase members are independent of each other, but the steps of one member
/// keep their order.
/// </summary>
public enum FormationPhase
{
    /// <summary>Each node is prepared before any of them meet: timeout, functions, epoch, slots.</summary>
    Prepare,

    /// <summary>Every node meets every other.</summary>
    Meet,

    /// <summary>Wait until every node knows every other.</summary>
    AwaitMembership,

    /// <summary>Replicas follow their masters.</summary>
    Replicate,

    /// <summary>
    /// Each new replica meets the others again, which tells them its role at once instead of with later gossip.
    /// </summary>
    Announce,

    /// <summary>Nodes forget the old ids of members that lost their disks.</summary>
    Forget,

    /// <summary>Wait until all nodes agree on everything.</summary>
    AwaitAgreement,

    /// <summary>Each node gets its normal node timeout back.</summary>
    Restore,
}

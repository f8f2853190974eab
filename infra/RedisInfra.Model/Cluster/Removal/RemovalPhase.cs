namespace RedisInfra.Model.Cluster.Removal;

/// <summary>The phases of leaving, in order. The nodes are observed again after each phase.</summary>
public enum RemovalPhase
{
    /// <summary>All others forget members that are gone and own nothing.</summary>
    ForgetGone,

    /// <summary>
    /// Members that change their shard switch over in the old shard, and follow the master of the new shard.
    /// </summary>
    ChangeShard,

    /// <summary>A leaving master of a staying shard makes a staying replica the master.</summary>
    Switchover,

    /// <summary>Leaving shards move their slots to the staying ones.</summary>
    MoveSlots,

    /// <summary>Staying replicas of leaving members follow another master.</summary>
    Follow,

    /// <summary>
    /// All staying members forget the leaving members that own no slots any more, within the 60 s for which CLUSTER
    /// FORGET bans a node.
    /// </summary>
    Forget,

    /// <summary>
    /// Leaving members that all others have forgotten are retired, or are reset so that their disks can't bring their
    /// old node ids back.
    /// </summary>
    Reset,
}

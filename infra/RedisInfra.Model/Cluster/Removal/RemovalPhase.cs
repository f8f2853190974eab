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

    /// <summary>All staying members forget those that own nothing any more, within the ban of 60 s.</summary>
    Forget,

    /// <summary>
    /// Members that no node knows any more become fresh nodes, so that their disks can't bring the old ones back.
    /// </summary>
    Reset,
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds replicas that follow the master of another shard, while the master of their own shard has no replica. That
/// happens if a resize of a single StatefulSet is rolled back after a member has changed its shard. Pure.
/// </summary>
public static class StrayReplicas
{
    /// <summary>
    /// The replicas that may return, each with the master of its shard. A replica only leaves a master that keeps a
    /// connected replica in its own shard, because a stray may be that master's only copy.
    /// </summary>
    public static IEnumerable<(Member Replica, Member Master)> Find(ObservedCluster observed)
    {
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        return
            from followed in owners.Where(HasOwnReplica)
            from replica in observed.ReplicasOf(followed.Self.Id)
            from home in owners
            where home.Member.Shard == replica.Member.Shard && !observed.ReplicasOf(home.Self.Id).Any()
            where home.Member.Shard != followed.Member.Shard
            select (replica.Member, home.Member);

        bool HasOwnReplica(NodeView.Live master) => observed.ReplicasOf(master.Self.Id)
            .Any(replica => replica.Member.Shard == master.Member.Shard && replica.IsMasterLinkUp);
    }

    /// <summary>
    /// The strays are reset, and then join as new members. After CLUSTER REPLICATE alone, a stray could be elected
    /// before its full sync has ended, and would then serve its shard with the other shard's keys.
    /// </summary>
    internal static IEnumerable<FormationStep> Resets(ObservedCluster observed) => Find(observed)
        .Select(stray => new FormationStep.Reset(stray.Replica) { Reason = "its own shard has no replica" });
}

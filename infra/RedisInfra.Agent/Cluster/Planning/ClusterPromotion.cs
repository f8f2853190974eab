using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What the agent of a replica in a Redis Cluster has seen shortly before a change of its role.</summary>
/// <param name="HasAskedMaster">
/// Whether the server has asked its master to pause writes, which only CLUSTER FAILOVER without an option does.
/// </param>
/// <param name="Order">The failover that another agent has ordered; null if there was no order.</param>
/// <param name="Cause">The cause that came with that order.</param>
public sealed record ClusterPromotion(bool HasAskedMaster, NodeStep? Order = null, string? Cause = null)
{
    /// <summary>The server's role, and how the server got it; null while its master isn't known.</summary>
    public RoleChange? Explain(RoleState last, NodeTable nodes, MemberNames names)
    {
        if (nodes.Self is not { } self)
            return null;
        if (self.Master is not null)
            return nodes.Find(self.Master) is { } master ? RoleChange.ToReplica(last, names.HostOf(master)) : null;

        // A replica that is removed from the cluster becomes a master too, but has no slots.
        if (!self.HasSlots || last is not { Role: ServingRole.Replica, Master: { } former })
            return RoleChange.ToMaster;

        if (Order is NodeStep.Elect or NodeStep.ForcePromotion)
            return RoleChange.Failover(names.Host, former, PromotionCauses.ServerEnded);
        if (nodes.Lines.Any(line => names.HostOf(line) == former && line.Flags.HasFlag(NodeFlags.Failed)))
            return RoleChange.Failover(names.Host, former, PromotionCauses.Unreachable);
        return HasAskedMaster
            ? RoleChange.Switchover(names.Host, former, Cause ?? PromotionCauses.Requested)
            : RoleChange.Failover(names.Host, former, PromotionCauses.Forced);
    }
}

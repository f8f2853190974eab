using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Placement;

/// <summary>
/// What the spreading of masters must know about a member of a Redis Cluster. Its size doesn't grow with the cluster.
/// Agents send this record to each other.
/// </summary>
/// <param name="Id">The member's node id.</param>
/// <param name="MasterId">The node id of the member's master; null for a master.</param>
/// <param name="Slots">The number of slots that the member owns.</param>
public sealed record RoleReport(string Id, string? MasterId, int Slots, KeyCountSample Keys)
{
    /// <summary>Null if the place is unknown.</summary>
    public Place? Place { get; init; }

    /// <summary>Whether the member reaches most masters, and a replica also hears its master.</summary>
    public bool IsConnected { get; init; }

    /// <summary>Whether the member has open slots, or takes part in an atomic migration.</summary>
    public bool IsMovingSlots { get; init; }

    /// <summary>Whether the member must not be promoted.</summary>
    public bool Declines { get; init; }

    /// <summary>Reads the answers of a server.</summary>
    /// <param name="self">The server's own line of CLUSTER NODES.</param>
    /// <param name="info">CLUSTER INFO, and the sections replication, memory and keyspace of one INFO.</param>
    /// <param name="pingSeconds">The declared <see cref="ReplicaLink.PingSetting"/>.</param>
    public static RoleReport From(NodeRecord self, InfoText info, int pingSeconds)
    {
        var isMaster = info.Text("role") == "master";
        var offset = info.Number(isMaster ? "master_repl_offset" : "slave_repl_offset");
        var keys = new KeyCountSample(info.Text("master_replid"), offset, info.KeyCount, info.Databases.Count() <= 1);
        return new(self.Id.Value, self.Master?.Value, self.Slots.Count, keys)
        {
            IsConnected = isMaster ? ReplicaLink.IsClusterUp(info) : ReplicaLink.CanReplaceMaster(info, pingSeconds),
            IsMovingSlots = self.HasOpenSlots || AtomicMigrationInfo.IsActive(info),
        };
    }

    /// <summary>
    /// Whether this member is a current copy of the master, and may be promoted. Ask the replica before the master:
    /// after a later answer, a FLUSHALL of the master could explain an empty replica.
    /// </summary>
    public bool CanReplace(RoleReport master)
    {
        var isLinked = MasterId == master.Id && IsConnected && Keys.ReplicationId == master.Keys.ReplicationId;
        var areSlotsAtRest = !IsMovingSlots && !master.IsMovingSlots;
        return isLinked && areSlotsAtRest && !Declines && !Keys.Contradicts(master.Keys);
    }
}

/// <summary>What an agent tells the coordinator about its member.</summary>
/// <param name="View">A digest of the roles and slots of all members, as this member knows them.</param>
/// <param name="ReadyFor">How long the member has been ready, and a current copy, without a break.</param>
internal sealed record AgentRoleReport(RoleReport Role, string View, TimeSpan ReadyFor)
{
    /// <summary>Whether the pod is about to stop.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>Whether the member has a hold that hasn't expired, or a client that counts as a hold.</summary>
    public bool IsHeld { get; init; }
}

using RedisInfra.Contract.Events;

namespace RedisInfra.Agent.Events.Planning;

/// <summary>The role that a server has now, and the event to record if the server had another role before.</summary>
/// <param name="State">The new role.</param>
/// <param name="Name">One of <see cref="EventNames"/>.</param>
/// <param name="Reason">The text of the event.</param>
public sealed record RoleChange(RoleState State, string Name, string Reason)
{
    /// <summary>A server is a master without having replaced another master.</summary>
    public static RoleChange ToMaster { get; } = To(ServingRole.Master, "the server is a master now");

    /// <summary>A change that is neither a promotion nor the end of the server.</summary>
    public static RoleChange To(ServingRole role, string reason) => new(new(role), EventNames.Role, reason);

    /// <summary>The event names both masters, so that a failover is known even if both lose their history.</summary>
    public static RoleChange ToReplica(RoleState last, string master)
    {
        var before = last switch
        {
            { Role: ServingRole.Master } => ", and no longer a master",
            { Role: ServingRole.Replica, Master: { } former } => $", and no longer of {former}",
            _ => "",
        };
        var reason = $"the server is a replica of {master} now{before}";
        return new(new(ServingRole.Replica, master), EventNames.Role, reason);
    }

    /// <summary>A replica has replaced a master that had failed.</summary>
    public static RoleChange Failover(string promoted, string former, string cause) =>
        Promotion(EventNames.Failover, promoted, former, cause);

    /// <summary>A running master has passed its role to a replica.</summary>
    public static RoleChange Switchover(string promoted, string former, string cause) =>
        Promotion(EventNames.Switchover, promoted, former, cause);

    /// <summary>The server's process no longer exists.</summary>
    public static RoleChange Ended(bool isPodStopping) => new(
        new(ServingRole.None), EventNames.ServerEnd,
        isPodStopping ? "the server has shut down, because its pod stops" : "the server's process has ended");

    /// <summary>Whether the server has another role than before, or is the replica of another master.</summary>
    public bool DiffersFrom(RoleState last) =>
        State.Role != last.Role || (State.Role == ServingRole.Replica && State.Master != last.Master);

    private static RoleChange Promotion(string name, string promoted, string former, string cause) =>
        new(new(ServingRole.Master), name, $"{promoted} replaced {former} as the master, because {cause}");
}

/// <summary>The role in which an agent has last seen its server. It survives a restart of the agent.</summary>
/// <param name="Role">The role.</param>
/// <param name="Master">The host of the other member that was the master then; null if none is known.</param>
public sealed record RoleState(ServingRole Role, string? Master = null)
{
    /// <summary>When the agent first saw the server in this role; null before the server's first role.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>How often this replica of a Redis Cluster had asked a master for a switchover.</summary>
    public long SwitchoverRequests { get; init; }
}

/// <summary>The role of a server in any topology.</summary>
public enum ServingRole
{
    /// <summary>The server doesn't run, has no role yet, or is a Sentinel or a proxy.</summary>
    None,

    /// <summary>A master, a server without replication, or the leader of a ZooKeeper ensemble.</summary>
    Master,

    /// <summary>A replica, or a follower in a ZooKeeper ensemble.</summary>
    Replica,
}

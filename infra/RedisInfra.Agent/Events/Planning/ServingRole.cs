namespace RedisInfra.Agent.Events.Planning;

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

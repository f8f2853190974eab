namespace RedisInfra.Model.Zookeeper;

/// <summary>The role that a server reports.</summary>
public enum ZookeeperRole
{
    /// <summary>The server doesn't answer, or has no leader and serves no clients.</summary>
    None,

    /// <summary>The server has the leader's data but no vote.</summary>
    Observer,

    /// <summary>The server follows the leader, and votes.</summary>
    Follower,

    /// <summary>The server is the leader.</summary>
    Leader,
}

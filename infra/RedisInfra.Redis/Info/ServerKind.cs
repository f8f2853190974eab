namespace RedisInfra.Redis.Info;

/// <summary>What the server in a pod is.</summary>
public enum ServerKind
{
    /// <summary>A server without replication.</summary>
    Server,

    /// <summary>The empty server in a test pod. No client can connect.</summary>
    TestPod,

    /// <summary>The master or a replica of a Sentinel set.</summary>
    Member,

    /// <summary>A Sentinel.</summary>
    Sentinel,

    /// <summary>A member of a Redis Cluster.</summary>
    Cluster,

    /// <summary>A proxy of twemproxy.</summary>
    Proxy,

    /// <summary>A ZooKeeper server.</summary>
    Zookeeper,
}

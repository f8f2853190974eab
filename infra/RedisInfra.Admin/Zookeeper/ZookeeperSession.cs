namespace RedisInfra.Admin.Zookeeper;

/// <summary>A session. It outlives connections and can be continued at any server until it expires.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Key">The secret that proves its ownership.</param>
/// <param name="LastZxid">The last change that the client has seen. Servers with older data refuse the client.</param>
internal sealed record ZookeeperSession(long Id, ReadOnlyMemory<byte> Key, long LastZxid);

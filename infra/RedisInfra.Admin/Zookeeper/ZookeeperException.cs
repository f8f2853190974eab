namespace RedisInfra.Admin.Zookeeper;

/// <summary>A server refused a request.</summary>
internal sealed class ZookeeperException(string request, ZookeeperError error)
    : Exception($"ZooKeeper refused {request}: {error}")
{
    /// <summary>The server's error.</summary>
    public ZookeeperError Error { get; } = error;
}

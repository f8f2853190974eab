namespace RedisInfra.Admin.Zookeeper;

/// <summary>A server refused a request.</summary>
internal sealed class ZookeeperException(string request, ZookeeperError error)
    : Exception($"ZooKeeper refused {request}: {error}")
{
    public ZookeeperError Error { get; } = error;
}

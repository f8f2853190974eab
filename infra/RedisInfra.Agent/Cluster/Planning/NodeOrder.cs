using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>An order to a replica to start a failover.</summary>
/// <param name="Step">The kind of failover.</param>
/// <param name="Replica">The replica's host.</param>
/// <param name="Age">The time since the order was given.</param>
public sealed record NodeOrder(NodeStep Step, string Replica, TimeSpan Age)
{
    /// <summary>Redis gives a manual failover up after this time.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
}

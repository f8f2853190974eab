namespace RedisInfra.Agent;

/// <summary>The settings of Redis by which a member of a cluster tells others that it must not be promoted.</summary>
internal static class ClusterSettings
{
    public const string NodeTimeout = "cluster-node-timeout";
    public const string NoFailover = "cluster-replica-no-failover";

    /// <summary>The <see cref="NodeTimeout"/> of a member that was removed from its cluster.</summary>
    public const string RetiredTimeout = "1000000000";
}

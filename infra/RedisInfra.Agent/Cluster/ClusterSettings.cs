using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Agent;

/// <summary>The settings of Redis by which a member of a cluster tells others that it must not be promoted.</summary>
internal static class ClusterSettings
{
    public const string NodeTimeout = "cluster-node-timeout";
    public const string NoFailover = "cluster-replica-no-failover";

    /// <inheritdoc cref="NodeView.Live.RetiredTimeoutMs"/>
    public static readonly string RetiredTimeout = $"{NodeView.Live.RetiredTimeoutMs}";
}

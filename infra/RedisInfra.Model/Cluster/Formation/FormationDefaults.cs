namespace RedisInfra.Model.Cluster.Formation;

/// <summary>Constants for forming a cluster.</summary>
public static class FormationDefaults
{
    /// <summary>
    /// cluster-node-timeout while forming, in milliseconds. A node says cluster_state:ok only after a delay of
    /// clamp(timeout, 500, 5000) ms (cluster.c, clusterUpdateState), so 500 is the shortest that helps.
    /// </summary>
    public const int FormingNodeTimeoutMs = 500;

    /// <summary>cluster-node-timeout in milliseconds if neither the declaration nor a member has one.</summary>
    public const int NodeTimeoutMs = 15000;

    /// <summary>The name of the parameter for <see cref="FormingNodeTimeoutMs"/>.</summary>
    public const string NodeTimeout = "cluster-node-timeout";

    /// <summary>
    /// The name of the parameter for the seconds that a master waits for more replicas before it sends its data: 5 by
    /// default (redis.conf). New replicas would wait for nothing, so masters have 0 while forming.
    /// </summary>
    public const string SyncDelay = "repl-diskless-sync-delay";
}

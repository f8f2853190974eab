using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>The defaults and limits of <see cref="RedisCluster"/>, with their sources.</summary>
internal static class RedisClusterDefaults
{
    /// <summary>The port of the cluster bus, which is always the port of Redis plus 10000.</summary>
    public const int BusPort = ServerDefaults.Port + 10000;

    public const int MinShards = 3;

    /// <summary>The maximum number of members (redis.io, "Redis cluster specification").</summary>
    public const int MaxMembers = 1000;

    public const int MaxReplicasPerShard = 5;

    /// <summary>
    /// The grace period. It is longer than switchover and shutdown together, so the kubelet doesn't interrupt them.
    /// </summary>
    public static readonly int GraceSeconds =
        (int)AgentTimeouts.ClusterStop.TotalSeconds + ServerDefaults.ShutdownSeconds + 10;

    public static readonly TimeSpan NodeTimeout = TimeSpan.FromSeconds(15);
    public static readonly TimeSpan MinNodeTimeout = TimeSpan.FromSeconds(1);

    public static readonly TimeSpan MaxNodeTimeout = TimeSpan.FromSeconds(60);
}

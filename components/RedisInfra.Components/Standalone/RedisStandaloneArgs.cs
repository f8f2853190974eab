namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisStandalone"/>.</summary>
public sealed class RedisStandaloneArgs : RedisServerArgs
{
    /// <summary>The kind of workload that runs the pod. It can't be changed later.</summary>
    /// <value>
    /// <see cref="RedisStandaloneWorkload.StatefulSet"/> unless set. Each kind uses its own folder on the volume.
    /// </value>
    [OnChange(ChangeKind.Refused)]
    public RedisStandaloneWorkload Workload { get; set; } = RedisStandaloneWorkload.StatefulSet;

    /// <summary>The Service for clients.</summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs Service { get; set; } = new();

    /// <summary>
    /// The grace period is long because the server has no replica, and saves all its data when it stops.
    /// </summary>
    internal override int GraceSeconds => 120;
}

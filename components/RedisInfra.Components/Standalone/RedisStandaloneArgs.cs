namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisStandalone"/>.</summary>
public sealed class RedisStandaloneArgs : RedisServerTopologyArgs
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

/// <summary>The kind of workload that runs the pod.</summary>
public enum RedisStandaloneWorkload
{
    /// <summary>A StatefulSet. The pod has a stable name, and never runs twice.</summary>
    StatefulSet,

    /// <summary>
    /// A Deployment with the strategy Recreate, which stops the old pod before it starts the new one. If a node can't
    /// be reached, the old pod may still run there. The new pod then waits for the lease in the data folder:
    /// see docs/runbooks/volumes.md. Kubernetes restarts this pod by itself, so the server needs persistence on
    /// PVCs or NFS, unless <see cref="RedisServerArgs.Cache"/> is set.
    /// </summary>
    Deployment,
}

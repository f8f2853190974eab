namespace RedisInfra.Components;

/// <summary>The kind of workload that runs the pod.</summary>
public enum RedisStandaloneWorkload
{
    /// <summary>A StatefulSet. The pod has a stable name, and never runs twice.</summary>
    StatefulSet,

    /// <summary>
    /// A Deployment with the strategy Recreate, which stops the old pod before it starts the new one. If a node can't
    /// be reached, the old pod may still run there. The new pod then waits for the lease in the data folder:
    /// see docs/runbooks/volumes.md. Kubernetes restarts this pod by itself, so the server needs persistence on
    /// PVCs or NFS, unless <see cref="RedisServerArgs.AllowDataLoss"/> has "always".
    /// </summary>
    Deployment,
}

namespace RedisInfra.Model.Rollout;

/// <summary>What keeps the data of a workload when one of its pods is deleted, as it is declared.</summary>
public enum Durability
{
    /// <summary>Nothing: the data is lost with the pod.</summary>
    None,

    /// <summary>Only the copies in other pods.</summary>
    Replicas,

    /// <summary>Files on a PVC or on NFS.</summary>
    Volume,
}

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>What Kubernetes knows about a machine.</summary>
public enum NodeState
{
    /// <summary>The Node object doesn't exist. The machine may still run.</summary>
    Deleted,

    /// <summary>The kubelet reports, so the machine runs, whatever its taints say.</summary>
    Ready,

    /// <summary>The machine may be off, or only cut off.</summary>
    NotReady,

    /// <summary>The node isn't ready, and has the taint with which an administrator says that it is off.</summary>
    OutOfService,
}

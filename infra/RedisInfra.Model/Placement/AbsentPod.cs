using System.Collections.Immutable;

namespace RedisInfra.Model.Placement;

/// <summary>A pod that can't be reached, or can't start, because of a node.</summary>
public sealed record AbsentPod(string Name, string Node, Absence Reason)
{
    /// <summary>The name of the pod's StatefulSet; null if the pod belongs to none.</summary>
    public string? StatefulSet { get; init; }

    /// <summary>The name of the pod's Job; null if the pod belongs to none.</summary>
    public string? Job { get; init; }

    /// <summary>The names of the PVCs that the pod mounts.</summary>
    public ImmutableArray<string> Pvcs { get; init; } = [];

    /// <summary>Whether the node is ready, and the pod only waits for the end of the node's cordon.</summary>
    public bool AwaitsUncordon { get; init; }

    /// <summary>
    /// Whether Kubernetes reports the outage. A stalled tunnel is enough to refuse a change, but not to leave the pod
    /// out of a change.
    /// </summary>
    public bool IsConfirmed => Reason != Absence.NodeUnreachable;

    /// <summary>Whether the pod's containers may still run: a node that is cut off looks like a dead node.</summary>
    public bool MayRun => Reason is Absence.NodeNotReady or Absence.NodeUnreachable;
}

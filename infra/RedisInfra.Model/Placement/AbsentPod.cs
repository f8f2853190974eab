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

/// <summary>The reasons why a pod is absent because of a node.</summary>
public enum Absence
{
    /// <summary>Kubernetes reports that the pod's node isn't ready. The pod may still run and serve clients.</summary>
    NodeNotReady,

    /// <summary>A tunnel to the pod has stalled. Kubernetes takes about 40 s to notice a dead node.</summary>
    NodeUnreachable,

    /// <summary>The pod is pending, because the node of its volume is cordoned, isn't ready, or is deleted.</summary>
    VolumeOnNode,

    /// <summary>The pod is pending, because its required spread needs a node that is cordoned or isn't ready.</summary>
    SpreadNeedsNode,
}

namespace RedisInfra.Model.Placement;

/// <summary>The reasons why a pod is absent because of a node.</summary>
public enum Absence
{
    /// <summary>Kubernetes reports that the pod's node isn't ready. The pod may still run and serve clients.</summary>
    NodeNotReady,

    /// <summary>A tunnel to the pod has stalled. Kubernetes takes about 40 s to notice a dead node.</summary>
    NodeUnreachable,

    /// <summary>The pod is pending, because its volume is bound to a node that isn't ready or doesn't exist.</summary>
    VolumeOnNode,
}

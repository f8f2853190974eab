namespace RedisInfra.Model.Placement;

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

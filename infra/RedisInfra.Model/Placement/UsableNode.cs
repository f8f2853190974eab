using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>A node whose labels and lasting taints allow the pods of a workload.</summary>
/// <param name="IsReady">Whether the node is ready, and has no temporary taint such as disk pressure.</param>
/// <param name="IsCordoned">Whether the node is cordoned, for example during a drain.</param>
public sealed record UsableNode(Place Place, bool IsReady, bool IsCordoned)
{
    /// <summary>Whether the scheduler may put a pod on the node now.</summary>
    public bool IsAvailable => IsReady && !IsCordoned;
}

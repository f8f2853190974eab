using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>What an agent knows while its pod is about to stop, or its server can't write its files.</summary>
/// <param name="Self">The server's own line.</param>
/// <param name="IsLeaving">Whether the pod is about to stop.</param>
/// <param name="Replicas">The addresses of the replicas that are online.</param>
/// <param name="Waited">For how long this has been so.</param>
public sealed record HandoverTurn(NodeRecord Self, bool IsLeaving, IReadOnlyList<string> Replicas, TimeSpan Waited)
{
    /// <summary>For how long of this time no slot has been open.</summary>
    public TimeSpan ClosedFor { get; init; }

    /// <summary>Null if there was none in this time.</summary>
    public NodeOrder? Order { get; init; }
}

using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster;

/// <summary>Logs and executes the decisions for a cluster's member, and remembers the last failover order.</summary>
internal sealed class ClusterExecutor(Pod pod, ClusterFiles files, ClusterPeers peers)
{
    private NodeDecision? _lastOrder;
    private long _orderedAt;
    private string? _lastReason;

    public NodeOrder? LastOrder =>
        _lastOrder is null ? null : new(_lastOrder.Step, _lastOrder.Replica!, pod.Time.GetElapsedTime(_orderedAt));

    public void Reset()
    {
        _lastOrder = null;
        _lastReason = null;
    }

    /// <param name="decision">What is done.</param>
    /// <param name="isLogged">False if the caller logs the decision.</param>
    /// <param name="self">
    /// The server's own line of CLUSTER NODES; null if the server doesn't run. The promoted replica must know the open
    /// slots in that line.
    /// </param>
    public async Task ExecuteAsync(NodeDecision decision, bool isLogged = true, NodeRecord? self = null)
    {
        if (isLogged && decision.Reason != _lastReason)
            pod.Log.Write($"{decision.Step}", decision.Reason);
        _lastReason = decision.Reason;
        if (decision.Nodes is { } nodes)
            files.WriteNodes(nodes);
        if (decision.Replica is { } replica)
        {
            await peers.OrderFailoverAsync(replica, decision.Step, self?.OpenSlots ?? [], decision.Cause);
            _lastOrder = decision;
            _orderedAt = pod.Time.GetTimestamp();
        }
    }
}

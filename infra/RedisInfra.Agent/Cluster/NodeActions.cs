using RedisInfra.Model.Cluster.Members;

namespace RedisInfra.Agent;

/// <summary>Logs and carries out the decisions for a cluster's member, and remembers the last order.</summary>
internal sealed class NodeActions(NodeFiles files, NodePeers peers)
{
    private (NodeDecision Decision, long Time)? _order;
    private string? _reason;

    public NodeOrder? Order => _order is var (decision, time)
        ? new(decision.Step, decision.Replica!, TimeProvider.System.GetElapsedTime(time)) : null;

    public void Forget() => (_order, _reason) = (null, null);

    /// <param name="decision">What is done.</param>
    /// <param name="isLogged">False if the caller logs it.</param>
    /// <param name="self">The server's own line, if it runs. A successor must know its open slots.</param>
    public async Task DoAsync(NodeDecision decision, bool isLogged = true, NodeLine? self = null)
    {
        if (isLogged && decision.Reason != _reason)
            Log.Write($"{decision.Step}", decision.Reason);
        _reason = decision.Reason;
        if (decision.Nodes is { } nodes)
            files.WriteNodes(nodes);
        if (decision.Replica is { } replica)
        {
            await peers.OrderAsync(replica, decision.Step, self?.Migrating ?? []);
            _order = (decision, TimeProvider.System.GetTimestamp());
        }
    }
}

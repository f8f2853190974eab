using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The open slots that an interrupted move has left. Forming a cluster waits until there are none.</summary>
public static class StoppedMove
{
    /// <summary>
    /// Finishes the open slots, and moves no other slot. Members that haven't joined yet are ignored.
    /// </summary>
    /// <param name="dead">The failed members that <paramref name="desired"/> leaves out.</param>
    /// <exception cref="MoveStoppedException">It was cancelled, or stopped without progress.</exception>
    public static async Task FinishAsync(
        INodes nodes, DesiredCluster desired, IReadOnlyList<Member> dead, MoveOptions options,
        CancellationToken cancellationToken)
    {
        var observed = await nodes.ObserveAsync(desired, cancellationToken);
        if (!OpenSlotPlan.IsOpen(observed))
            return;
        var joined = desired.Members.Where(member => observed.ViewOf(member) is not { Records.Length: 1 });
        var request = new RebalanceRequest(DesiredCluster.Remaining(desired.Name, joined))
        {
            Successors = DeadReplicas.Successors(observed, dead),
        };
        var rebalancer = new Rebalancer(nodes, request, options with { OnlyOpenSlots = true });
        await rebalancer.RunAsync(cancellationToken);
    }
}

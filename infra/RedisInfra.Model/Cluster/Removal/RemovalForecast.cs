using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>
/// Predicts the cluster after leaving members have switched over, so that the slot moves that follow can be
/// planned, and refused, before anything is changed.
/// </summary>
public static class RemovalForecast
{
    /// <summary>Builds the request for the slot planner, without members that aren't part of the cluster.</summary>
    /// <param name="observed">The members' views.</param>
    /// <param name="request">The members that stay and leave.</param>
    public static RebalanceRequest Moves(ObservedCluster observed, RemovalRequest request)
    {
        var input = RemovalInput.Create(observed, request);
        var known = input.Leaving.Where(input.IsKnown).Select(view => view.Member.Name)
            .ToHashSet(StringComparer.Ordinal);
        return new RebalanceRequest(request.Staying)
        {
            Balance = request.Balance,
            // A removal of replicas moves no slots.
            CorrectsFill = false,
            Target = request.Target,
            Leaving = [.. request.Leaving.Where(member => known.Contains(member.Name))],
            Departed =
            [
                .. input.Leaving.Where(view => !known.Contains(view.Member.Name) && view.SlotTasks.IsEmpty
                    && view.Self is { Slots.IsEmpty: true, OpenSlots.IsEmpty: true }).Select(view => view.Self.Id),
                .. input.FormerIds.Order(),
            ],
        };
    }

    /// <summary>
    /// Predicts the views and the load of <paramref name="request"/> after the failovers among the steps.
    /// </summary>
    /// <param name="observed">The members' views, perhaps of more members than the request's.</param>
    /// <param name="load">The measured load.</param>
    /// <param name="request">The request for the slot planner.</param>
    /// <param name="steps">The steps of leaving.</param>
    public static (ObservedCluster Observed, ClusterLoad Load) AfterSwitchovers(
        ObservedCluster observed, ClusterLoad load, RebalanceRequest request, IEnumerable<RemovalStep> steps)
    {
        var memory = load.Memory;
        var views = request.Members.Select(member => observed.Views.First(view => view.Member.Name == member.Name))
            .ToImmutableArray();
        foreach (var step in steps)
        {
            if (step is RemovalStep.Follow { Phase: RemovalPhase.ChangeShard } follow)
            {
                var live = views.OfType<NodeView.Live>().ToDictionary(view => view.Member.Name);
                var replica = live[follow.Member.Name].Self.Id;
                var master = live[follow.Master.Name].Self.Id;
                views = ChangeLive(views, view => Following(view, replica, master));
            }
            if (step is not RemovalStep.Switchover { Candidates.IsEmpty: false } switchover)
                continue;
            views = SwitchedOver(views, switchover);
            // A replica holds what its master holds, in a process of the same size.
            if (memory.TryGetValue(switchover.From.Name, out var use))
                memory = memory.SetItem(switchover.Candidates[0].Name, use);
        }
        return (new ObservedCluster(views), load with { Memory = memory });
    }

    private static ImmutableArray<NodeView> SwitchedOver(ImmutableArray<NodeView> views, RemovalStep.Switchover step)
    {
        var live = views.OfType<NodeView.Live>().ToList();
        var from = live.First(view => view.Member.Name == step.From.Name).Self;
        var to = live.First(view => view.Member.Name == step.Candidates[0].Name).Self;
        var epoch = live.Max(view => view.Self.ConfigEpoch) + 1;
        return ChangeLive(views, view => Swapped(view, from, to, epoch));
    }

    private static ImmutableArray<NodeView> ChangeLive(
        ImmutableArray<NodeView> views, Func<NodeView.Live, NodeView.Live> change)
    {
        return [.. views.Select(view => view is NodeView.Live live ? change(live) : view)];
    }

    /// <summary>The view after a replica has changed its master.</summary>
    private static NodeView.Live Following(NodeView.Live view, NodeId replica, NodeId master) => view with
    {
        Records = [.. view.Records.Select(record =>
            record.Id == replica ? record with { Master = master } : record)],
    };

    private static NodeView.Live Swapped(NodeView.Live view, NodeRecord from, NodeRecord to, long epoch) =>
        view with { Records = [.. view.Records.Select(record => Swapped(record, from, to, epoch))] };

    private static NodeRecord Swapped(NodeRecord record, NodeRecord from, NodeRecord to, long epoch)
    {
        const NodeFlags Roles = NodeFlags.Master | NodeFlags.Replica;
        if (record.Id == to.Id)
        {
            return record with
            {
                Flags = (record.Flags & ~Roles) | NodeFlags.Master,
                Master = null,
                Slots = from.Slots,
                ConfigEpoch = epoch,
            };
        }
        if (record.Id == from.Id)
        {
            return record with
            {
                Flags = (record.Flags & ~Roles) | NodeFlags.Replica,
                Master = to.Id,
                Slots = SlotSet.Empty,
                ConfigEpoch = epoch,
                OpenSlots = [],
            };
        }
        return record.Master == from.Id ? record with { Master = to.Id, ConfigEpoch = epoch } : record;
    }
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>All open slots of a cluster, with the nodes at both ends.</summary>
internal sealed class OpenSlotInput
{
    private readonly Dictionary<NodeId, NodeView.Live> _byId;
    private readonly ImmutableDictionary<NodeId, NodeId> _successors;

    private OpenSlotInput(ObservedCluster observed, ImmutableDictionary<NodeId, NodeId> successors)
    {
        _successors = successors;
        Observed = observed;
        _byId = observed.Live.GroupBy(view => view.Self.Id).ToDictionary(group => group.Key, group => group.First());
        Masters = [.. observed.Live.Where(view => view.Self.IsMaster)
            .OrderBy(view => view.Member.Name, StringComparer.Ordinal)];
        Cases = [.. CasesOf()];
    }

    public ObservedCluster Observed { get; }

    /// <summary>
    /// The masters whose keys must be counted: all of them. After failovers a master may hold keys of a slot without
    /// any sign of it (redis #6339).
    /// </summary>
    public ImmutableArray<NodeView.Live> Masters { get; }

    public ImmutableArray<OpenSlotCase> Cases { get; }

    public static OpenSlotInput Create(
        ObservedCluster observed, ImmutableDictionary<NodeId, NodeId>? successors = null) =>
        new(observed, successors ?? ImmutableDictionary<NodeId, NodeId>.Empty);

    private IEnumerable<OpenSlotCase> CasesOf()
    {
        var ends = Masters.SelectMany(view => view.Self.OpenSlots.Select(open => (open.Slot, View: view, Open: open)))
            .GroupBy(end => end.Slot).OrderBy(group => group.Key);
        foreach (var group in ends)
        {
            var slot = group.Key;
            yield return new OpenSlotCase(slot,
                [.. Masters.Where(view => view.Self.Slots.Contains(slot))
                    .OrderByDescending(view => view.Self.ConfigEpoch)],
                [.. group.Select(end => new OpenSlotCase.End(
                    end.View, end.Open.Direction, NameOf(end.Open.Peer), PresentMaster(end.Open.Peer)))]);
        }
    }

    /// <summary>
    /// The member with this id if it is a master. If it is a replica now, or dead and replaced, the new master, which
    /// has its keys. Null if no such master has answered.
    /// </summary>
    private NodeView.Live? PresentMaster(NodeId id)
    {
        if (!_byId.TryGetValue(_successors.GetValueOrDefault(id, id), out var view))
            return null;
        if (view.Self.IsMaster)
            return view;
        return view.Self.Master is { } master && _byId.TryGetValue(master, out var now) && now.Self.IsMaster
            ? now
            : null;
    }

    private string NameOf(NodeId id) => _byId.TryGetValue(id, out var view) ? view.Member.Name : id.Short;
}

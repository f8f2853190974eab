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

/// <summary>A slot that is open at one or more nodes.</summary>
/// <param name="Claimants">Masters that own it in their own view, the highest config epoch first.</param>
/// <param name="Ends">The masters at which it is open.</param>
internal sealed record OpenSlotCase(
    int Slot, ImmutableArray<NodeView.Live> Claimants, ImmutableArray<OpenSlotCase.End> Ends)
{
    /// <summary>
    /// Whether a master may be importing the slot only because it has restarted. Redis 7 marks a slot as importing if
    /// it loads keys of the slot without owning it, as a source does that has lost its last second of writes (hazard
    /// 18).
    /// </summary>
    public bool IsOpenedByStart(NodeView.Live view, OpenSlotCounts counts)
    {
        var imports = Ends.Any(end => end.At == view && end.IsImporting);
        var isDestinationOfAMove = Ends.Any(end => !end.IsImporting && end.PeerMaster == view);
        return counts.FromDisk.Contains(view.Member.Name) && imports && !isDestinationOfAMove;
    }

    /// <summary>A master at which the slot is open.</summary>
    /// <param name="At">The master.</param>
    /// <param name="Direction">The direction in which keys move.</param>
    /// <param name="Peer">The name of the node at the other end.</param>
    /// <param name="PeerMaster">That node, or its master if it is a replica now; null if it is gone.</param>
    public sealed record End(NodeView.Live At, OpenSlotDirection Direction, string Peer, NodeView.Live? PeerMaster)
    {
        public bool IsImporting => Direction == OpenSlotDirection.Importing;
    }
}

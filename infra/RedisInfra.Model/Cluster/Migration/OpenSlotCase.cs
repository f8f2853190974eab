using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Migration;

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

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The wanted distribution of a cluster's slots.</summary>
/// <param name="Desired">The existing shards that stay and the new ones, with their weights.</param>
public sealed record RebalanceRequest(DesiredCluster Desired)
{
    /// <summary>Existing members that must give up all slots; none by default.</summary>
    public ImmutableArray<Member> Leaving { get; init; } = [];

    /// <summary>
    /// Nodes that the caller has checked: they own nothing and aren't part of the cluster any more, even if other nodes
    /// still know them.
    /// </summary>
    public ImmutableArray<NodeId> Departed { get; init; } = [];

    /// <summary>
    /// For the ids of dead members, the masters that have replaced them. A slot that is open towards a dead member is
    /// finished with its successor.
    /// </summary>
    public ImmutableDictionary<NodeId, NodeId> Successors { get; init; } = ImmutableDictionary<NodeId, NodeId>.Empty;

    /// <summary>
    /// For previews: whether a declared shard without any answering member counts as new, empty and with enough memory.
    /// Otherwise no plan is made.
    /// </summary>
    public bool AssumesNewShards { get; init; }

    /// <summary>What is kept even; the number of slots by default.</summary>
    public SlotBalance Balance { get; init; }

    /// <summary>
    /// For <see cref="SlotBalance.Bytes"/>: whether an uneven fill is corrected although no shard comes or goes. True
    /// by default.
    /// </summary>
    public bool CorrectsFill { get; init; } = true;

    /// <summary>
    /// The number of the first shard that is being added. Such shards count as new even if an interrupted run has given
    /// them slots. Null if only shards without slots are new.
    /// </summary>
    public int? FirstNewShard { get; init; }

    /// <summary>The result of a plan that was shown, which then decides the moves; null to plan anew.</summary>
    public SlotTarget? Target { get; init; }

    /// <summary>Whether slots may have to move although the numbers of slots call for no move.</summary>
    public bool DependsOnData =>
        Target is null && ((Balance == SlotBalance.Bytes && CorrectsFill) || FirstNewShard < Desired.Shards.Length);

    /// <summary>The method; null for the best that all masters support.</summary>
    public MigrationMethod? Method { get; init; }

    /// <summary>
    /// The biggest key that is moved with MIGRATE, in bytes. Null for the size that moves in a quarter of the node
    /// timeout: both nodes are blocked meanwhile, and a node that is blocked for the whole timeout is failed over
    /// (redis #3396, #6999).
    /// </summary>
    public long? MaxKeyBytes { get; init; }

    /// <summary>All members that must answer: staying, then leaving ones, in the order of observation.</summary>
    public IEnumerable<Member> Members => Desired.Members.Concat(Leaving);
}

using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>The combined views of all members, when every staying member has answered.</summary>
internal sealed record RemovalInput(ObservedCluster Observed, RemovalRequest Request)
{
    /// <summary>The views of the staying members.</summary>
    public required ImmutableArray<NodeView.Live> Staying { get; init; }

    /// <summary>The views of the leaving members that answer.</summary>
    public required ImmutableArray<NodeView.Live> Leaving { get; init; }

    /// <summary>Leaving members that don't answer.</summary>
    public required ImmutableArray<NodeView.Unreachable> Unreachable { get; init; }

    /// <summary>
    /// The ids that members had before they were reset or lost their disks, and that have neither slots nor replicas.
    /// </summary>
    public required ImmutableHashSet<NodeId> FormerIds { get; init; }

    /// <summary>Other nodes that a staying member knows but that aren't among those that answered.</summary>
    public required ImmutableArray<(NodeView.Live SeenBy, NodeRecord Record)> UnknownPeers { get; init; }

    public string Where => $"Redis Cluster \"{Request.Staying.Name}\"";

    /// <summary>All slots that the answering members claim for themselves.</summary>
    public SlotSet CoveredSlots => Observed.ClaimedSlots;

    /// <summary>Whether staying members own all slots.</summary>
    public bool IsCarriedByStaying => Staying.Aggregate(SlotSet.Empty, (sum, view) => sum.Union(view.Self.Slots))
        .Equals(SlotSet.All);

    public static RemovalInput Create(ObservedCluster observed, RemovalRequest request)
    {
        var names = request.Leaving.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        var staying = observed.Live.Where(view => !names.Contains(view.Member.Name)).ToImmutableArray();
        var known = observed.Live.Select(view => view.Self.Id).ToHashSet();
        var formerIds = FindFormerIds(observed, known);
        known.UnionWith(formerIds);
        return new RemovalInput(observed, request)
        {
            Staying = staying,
            Leaving = [.. observed.Live.Where(view => names.Contains(view.Member.Name))],
            Unreachable = [.. observed.Unreachable.Where(view => names.Contains(view.Member.Name))],
            FormerIds = formerIds,
            UnknownPeers =
            [
                .. staying.SelectMany(view => view.Peers.Where(record => !known.Contains(record.Id))
                    .Select(record => (view, record))),
            ],
        };
    }

    private static ImmutableHashSet<NodeId> FindFormerIds(ObservedCluster observed, HashSet<NodeId> currentIds) =>
    [
        .. from record in observed.Live.SelectMany(view => view.Peers)
           where !currentIds.Contains(record.Id) && FormationPredecessors.Is(observed, record)
           group record by record.Id into records
           where records.All(record => record.Slots.IsEmpty) && !observed.ReplicasOf(records.Key).Any()
           select records.Key,
    ];

    /// <summary>Whether a staying member knows the node.</summary>
    public bool IsKnown(NodeView.Live view) => Staying.Any(other => other.Knows(view.Self.Id));

    /// <summary>
    /// Whether a leaving member is part of the staying members' cluster, or was until it was forgotten.
    /// </summary>
    public bool BelongedToCluster(NodeView.Live view) =>
        IsKnown(view) || Staying.Any(other => view.Knows(other.Self.Id));

    /// <summary>Whether the shard continues with other members.</summary>
    public bool StaysAsShard(int shard) => shard < Request.Staying.Shards.Length;

    /// <summary>Whether a staying member owns slots of the shard.</summary>
    public bool HasStayingOwner(int shard) =>
        Staying.Any(view => ShardOf(view) == shard && !view.Self.Slots.IsEmpty);

    /// <summary>
    /// The shard whose slots a member owns, if it owns any. A member that changes its shard counts as part of its old
    /// shard until another member owns that shard's slots.
    /// </summary>
    public int ShardOf(NodeView.Live view)
    {
        if (!Request.OldShardsByMember.TryGetValue(view.Member.Name, out var oldShard))
            return view.Member.Shard;

        var hasOtherOwner = Observed.Live.Any(other => other.Member.Shard == oldShard && !other.Self.Slots.IsEmpty);
        return hasOtherOwner ? view.Member.Shard : oldShard;
    }

    /// <summary>The owner of a shard's slots, whether it stays or leaves; null while there is none.</summary>
    public NodeView.Live? OwnerOf(int shard) =>
        Observed.Live.FirstOrDefault(view => !view.Self.Slots.IsEmpty && ShardOf(view) == shard);

    /// <summary>Members that change their shard, by name.</summary>
    public IEnumerable<NodeView.Live> MembersChangingShard =>
        Staying.Where(view => Request.OldShardsByMember.ContainsKey(view.Member.Name))
            .OrderBy(view => view.Member.Name, StringComparer.Ordinal);

    /// <summary>
    /// Whether a staying member is empty and alone, although its shard has an owner. A run that is killed during a
    /// <see cref="RemovalStep.Follow"/> leaves it like that.
    /// </summary>
    public bool MustRejoin(NodeView.Live view) => view is { Records.Length: 1, Self.Slots.IsEmpty: true }
        && !Observed.HasOwnData(view) && OwnerOf(view.Member.Shard) is not null;

    /// <summary>Whether a member that changes its shard still owns the slots of the old one.</summary>
    public bool OwnsOldShard(NodeView.Live view) =>
        !view.Self.Slots.IsEmpty && ShardOf(view) != view.Member.Shard;

    /// <summary>Whether a member must follow the owner of its declared shard and doesn't yet.</summary>
    public bool IsToFollow(NodeView.Live view)
    {
        if (view.Records.Length == 1)
            return MustRejoin(view);
        if (!Request.OldShardsByMember.ContainsKey(view.Member.Name) || !view.Self.Slots.IsEmpty)
            return false;

        return OwnerOf(view.Member.Shard) is { } owner && view.Self.Master != owner.Self.Id;
    }

    /// <summary>The staying replicas of a node.</summary>
    public IEnumerable<NodeView.Live> StayingReplicasOf(NodeView.Live view) =>
        Staying.Where(other => other.Self.Master == view.Self.Id);

    /// <summary>Whether a leaving member owns slots of a staying shard, so that a replica must be promoted.</summary>
    public bool NeedsSwitchover(NodeView.Live view)
    {
        if (view.Self.Slots.IsEmpty)
            return false;
        if (StaysAsShard(view.Member.Shard))
            return !HasStayingOwner(view.Member.Shard);

        // A member that has given up its last slot may follow the new owner, and then be elected in that shard.
        return StayingReplicasOf(view).Any(replica => HasOnlyReplicas(replica.Member.Shard));
    }

    /// <summary>Whether no member of the shard is a master.</summary>
    public bool HasOnlyReplicas(int shard) => !Observed.Live.Any(view => view.Self.IsMaster && ShardOf(view) == shard);

    /// <summary>Whether a record may belong to a leaving member that doesn't answer.</summary>
    public bool MayBeUnreachable(NodeRecord record) => Unreachable.Any(
        view => string.IsNullOrEmpty(record.Hostname) || ReportOtherNames || IsNameOf(record.Hostname, view.Member));

    /// <summary>
    /// Whether members announce other host names than their own, such as the names of load balancers. A host name then
    /// doesn't show which member it belongs to.
    /// </summary>
    private bool ReportOtherNames => Staying.Any(
        view => !string.IsNullOrEmpty(view.Self.Hostname) && !IsNameOf(view.Self.Hostname, view.Member));

    private static bool IsNameOf(string name, Member member) =>
        name == member.Host || name.StartsWith(member.Name + ".", StringComparison.Ordinal);
}

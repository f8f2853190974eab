using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The views of all declared members, taken at about the same time.</summary>
/// <param name="Views">One view a member, in the order of the declared members.</param>
public sealed record ObservedCluster(ImmutableArray<NodeView> Views)
{
    /// <summary>The views of the members that answered.</summary>
    public IEnumerable<NodeView.Live> Live => Views.OfType<NodeView.Live>();

    /// <summary>The members that didn't answer usefully.</summary>
    public IEnumerable<NodeView.Unreachable> Unreachable => Views.OfType<NodeView.Unreachable>();

    /// <summary>The view of the member with this id; null if no member that answered has the id.</summary>
    public NodeView.Live? ById(NodeId id) => Live.FirstOrDefault(view => view.Self.Id == id);

    /// <summary>Whether some member knows this many members, including itself.</summary>
    public bool HasGrownTo(int members) => Live.Any(view => view.Peers.Count() + 1 >= members);

    /// <summary>The view of a member, or null if it didn't answer.</summary>
    public NodeView.Live? ViewOf(Member member) => Live.FirstOrDefault(view => view.Member.Name == member.Name);

    /// <summary>The slots that each answering member claims, with the number of its shard.</summary>
    public IEnumerable<(int Shard, SlotSet Slots)> SlotsOfShards =>
        Live.Select(view => (view.Member.Shard, view.Self.Slots));

    /// <summary>All slots that members claim for themselves.</summary>
    public SlotSet ClaimedSlots =>
        Live.Aggregate(SlotSet.Empty, (slots, view) => slots.Union(view.Self.Slots));

    /// <summary>What members report about masters that own slots which no answering member claims.</summary>
    internal IEnumerable<NodeRecord> OwnersOfUnclaimedSlots()
    {
        var unclaimed = SlotSet.All.Except(ClaimedSlots);
        return Live.SelectMany(view => view.Peers).Where(record => record.Slots.Overlaps(unclaimed));
    }

    /// <summary>The answering members that replicate this master.</summary>
    public IEnumerable<NodeView.Live> ReplicasOf(NodeId master) => Live.Where(view => view.Self.Master == master);

    /// <summary>
    /// Whether data may be lost if the member is reset, removed or made a replica. Functions don't count if another
    /// member that owns slots has the same ones: every member has them, and keeps them when it leaves the cluster.
    /// </summary>
    public bool HasOwnData(NodeView.Live member) =>
        (member.Contents with { HasFunctions = HasOwnFunctions(member) }).HasData;

    /// <summary>Whether the member has functions, and no other member that owns slots has the same ones.</summary>
    public bool HasOwnFunctions(NodeView.Live member)
    {
        if (!member.Contents.HasFunctions)
            return false;
        var otherOwners = Live.Where(view => view.Self.Id != member.Self.Id && !view.Self.Slots.IsEmpty);
        return !otherOwners.Any(owner => owner.FunctionsDigest == member.FunctionsDigest);
    }

    /// <summary>What <see cref="HasOwnData"/> has found, for messages: "7 key(s)".</summary>
    public string DescribeOwnData(NodeView.Live member) => HasOwnFunctions(member)
        ? $"{member.KeyCount} key(s) and functions of its own"
        : $"{member.KeyCount} key(s)";

    /// <summary>
    /// The owners that other members report for slots that no member claims, as a part of a sentence; "" if they report
    /// none.
    /// </summary>
    public string Hearsay(SlotSet slots)
    {
        var reports = Live.SelectMany(view => view.Peers.Where(record => record.Slots.Overlaps(slots))
                .Select(record => (Owner: NameOf(record.Id), By: view.Member.Name)))
            .GroupBy(pair => pair.Owner, pair => pair.By)
            .Select(group => $"{group.Key}'s according to {Amounts.List(group)}").ToList();
        return reports.Count == 0 ? "" : $" (they are {Amounts.Clauses(reports)})";
    }

    /// <summary>The name of a node in messages: its member's name, else the first digits of its id.</summary>
    public string NameOf(NodeId id) => ById(id)?.Member.Name ?? id.Short;
}

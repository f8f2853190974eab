using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>The combined views of all members, when every member has answered.</summary>
internal sealed record FormationInput(ObservedCluster Observed, DesiredCluster Desired)
{
    /// <summary>Whether every slot is claimed: in an existing cluster, or by masters that are about to meet.</summary>
    public required bool IsCovered { get; init; }

    /// <summary>
    /// Whether the cluster exists: every slot is claimed and all owners know each other. It may hold data from then on.
    /// </summary>
    public required bool Exists { get; init; }

    /// <summary>Whether an earlier run was interrupted: some nodes aren't in the state of newly started ones.</summary>
    public required bool IsResumed { get; init; }

    /// <summary>The present or future master of each shard. Shards that can't have one are missing.</summary>
    public required ImmutableDictionary<int, NodeView.Live> Masters { get; init; }

    /// <summary>
    /// Declared shards that an existing cluster doesn't have yet. Their masters stay empty: slots are moved to them
    /// after forming.
    /// </summary>
    public required ImmutableHashSet<int> NewShards { get; init; }

    public IEnumerable<NodeView.Live> Owners => Observed.Live.Where(view => !view.Self.Slots.IsEmpty);

    public NodeView.Live View(Member member) =>
        Observed.ViewOf(member) ?? throw new InvalidOperationException($"bug in RedisInfra: no view of {member.Name}");

    public static FormationInput Create(ObservedCluster observed, DesiredCluster desired)
    {
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        var covered = observed.ClaimedSlots.Equals(SlotSet.All);
        var masters = ImmutableDictionary<int, NodeView.Live>.Empty;
        foreach (var shard in desired.Shards)
        {
            if (MasterOf(observed, shard) is { } master)
                masters = masters.Add(shard.Index, master);
        }

        return new FormationInput(observed, desired)
        {
            IsCovered = covered,
            Exists = covered && owners.All(view => owners.All(other => view.Knows(other.Self.Id))),
            IsResumed = observed.Live
                .Any(view => view.Records.Length > 1 || !view.Self.Slots.IsEmpty || view.Self.ConfigEpoch > 0),
            Masters = masters,
            NewShards = covered ? NewAmong(observed, desired, masters, desired.Shards.Length - owners.Count) : [],
        };
    }

    /// <summary>
    /// Whether a member is the master of a new shard. Such a master owns no slots yet, but stays a master.
    /// </summary>
    public bool IsNewMaster(NodeView.Live view) => NewShards.Contains(view.Member.Shard) && IsMaster(view);

    /// <summary>Whether a member is the present or future master of its shard.</summary>
    public bool IsMaster(NodeView.Live view) =>
        Masters.TryGetValue(view.Member.Shard, out var master) && ReferenceEquals(master, view);

    /// <summary>
    /// Chooses the master of a shard: the member with slots, else the one that others of the shard already follow, else
    /// the first that isn't a replica.
    /// </summary>
    private static NodeView.Live? MasterOf(ObservedCluster observed, Shard shard)
    {
        var views = shard.Members.Select(observed.ViewOf).OfType<NodeView.Live>().ToList();
        return views.FirstOrDefault(view => !view.Self.Slots.IsEmpty)
            ?? views.FirstOrDefault(view => view.Self.IsMaster
                && views.Any(other => other.Self.Master == view.Self.Id))
            ?? views.FirstOrDefault(view => view.Self.IsMaster);
    }

    /// <summary>
    /// Chooses the new shards: as many shards without slots as owners are missing. An adopted cluster may group its
    /// nodes differently, so shards whose members follow masters of other shards come last.
    /// </summary>
    private static ImmutableHashSet<int> NewAmong(
        ObservedCluster observed, DesiredCluster desired, ImmutableDictionary<int, NodeView.Live> masters, int missing)
    {
        var candidates = desired.Shards.Where(shard =>
            masters.TryGetValue(shard.Index, out var master) && master.Self.Slots.IsEmpty);
        return [.. candidates.OrderBy(shard => FollowersOfOthers(observed, shard, masters[shard.Index]))
            .ThenBy(shard => shard.Index).Take(Math.Max(0, missing)).Select(shard => shard.Index)];
    }

    private static int FollowersOfOthers(ObservedCluster observed, Shard shard, NodeView.Live master) =>
        shard.Members.Select(observed.ViewOf).OfType<NodeView.Live>()
            .Count(view => view.Self.IsReplica && view.Self.Master != master.Self.Id);
}

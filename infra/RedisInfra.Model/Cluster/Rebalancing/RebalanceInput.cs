using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The combined views: the cluster's members, its masters, and members that don't exist yet.</summary>
internal sealed record RebalanceInput(ObservedCluster Observed, RebalanceRequest Request)
{
    /// <summary>The views of members that are part of the cluster.</summary>
    public required ImmutableArray<NodeView.Live> Live { get; init; }

    /// <summary>The same views by node id. Two members that are the same process are listed once.</summary>
    public required Dictionary<NodeId, NodeView.Live> ById { get; init; }

    /// <summary>
    /// The names of members that aren't part of the cluster yet, and are assumed to be new and empty.
    /// </summary>
    public required ImmutableHashSet<string> AssumedNewMembers { get; init; }

    /// <summary>All masters that give, take or keep slots; a shard without a master has none.</summary>
    public required ImmutableArray<PlannedMaster> PlannedMasters { get; init; }

    public string Where => $"Redis Cluster \"{Request.Desired.Name}\"";

    /// <summary>Whether a shard is added or emptied.</summary>
    public bool IsResized => PlannedMasters.Any(master => master.Weight > 0 ? IsNew(master) : !master.Owned.IsEmpty);

    public bool IsNew(PlannedMaster master) => master.Owned.IsEmpty || master.ShardNumber >= Request.FirstNewShard;

    public static RebalanceInput Create(ObservedCluster observed, RebalanceRequest request)
    {
        var assumed = request.AssumesNewShards ? NotThereYet(observed, request) : [];
        var live = observed.Live.Where(view => !assumed.Contains(view.Member.Name)).ToImmutableArray();
        var byId = new Dictionary<NodeId, NodeView.Live>(live.Length, NodeIdComparer.Instance);
        foreach (var view in live)
            byId.TryAdd(view.Self.Id, view);
        var byName = live.ToDictionary(view => view.Member.Name, StringComparer.Ordinal);
        return new RebalanceInput(observed, request)
        {
            Live = live,
            ById = byId,
            AssumedNewMembers = assumed,
            PlannedMasters = [.. PlannedMastersOf(request, byName, assumed)],
        };
    }

    public string NameOf(NodeId id) => ById.TryGetValue(id, out var view) ? view.Member.Name : id.Short;

    /// <summary>
    /// Finds new shards. A shard is new if none of its members is part of the cluster: they don't answer, or are alone,
    /// without slots and keys.
    /// </summary>
    private static ImmutableHashSet<string> NotThereYet(ObservedCluster observed, RebalanceRequest request)
    {
        var absent = observed.Views.Where(IsAbsent).Select(view => view.Member.Name)
            .ToHashSet(StringComparer.Ordinal);
        return [.. request.Desired.Shards.Where(shard => shard.Members.All(member => absent.Contains(member.Name)))
            .SelectMany(shard => shard.Members).Select(member => member.Name)];
    }

    private static bool IsAbsent(NodeView view) => view switch
    {
        NodeView.Unreachable unreachable => unreachable.Reason == UnreachableReason.Unreachable,
        NodeView.Live live => live.Records.Length == 1 && live.Self.Slots.IsEmpty && live.KeyCount == 0,
        _ => false,
    };

    private static IEnumerable<PlannedMaster> PlannedMastersOf(
        RebalanceRequest request, Dictionary<string, NodeView.Live> byName, ImmutableHashSet<string> assumed)
    {
        foreach (var shard in request.Desired.Shards)
        {
            if (assumed.Contains(shard.Members[0].Name))
            {
                yield return new PlannedMaster(shard.Members[0], null, shard);
                continue;
            }
            var masters = shard.Members.Select(member => byName.GetValueOrDefault(member.Name))
                .OfType<NodeView.Live>().Where(view => view.Self.IsMaster)
                .OrderByDescending(view => view.Self.Slots.Count).ToList();
            for (var i = 0; i < masters.Count; i++)
            {
                // A second owner in a shard must give up its slots: a shard has one master.
                if (i > 0 && masters[i].Self.Slots.IsEmpty)
                    break;
                yield return new PlannedMaster(masters[i].Member, masters[i], i == 0 ? shard : null);
            }
        }
        foreach (var member in request.Leaving)
        {
            if (byName.TryGetValue(member.Name, out var view) && !view.Self.Slots.IsEmpty)
                yield return new PlannedMaster(member, view, null);
        }
    }
}

/// <summary>A master that takes part in a plan: it gives slots, takes slots, or keeps its own.</summary>
/// <param name="View">Its view, or null for a new member that doesn't exist yet.</param>
/// <param name="Shard">Its shard, or null if it must give up all slots.</param>
internal sealed record PlannedMaster(Member Member, NodeView.Live? View, Shard? Shard)
{
    public int Weight => Shard?.Weight ?? 0;

    public SlotSet Owned => View?.Self.Slots ?? SlotSet.Empty;

    /// <summary>The number of its shard, also if it leaves.</summary>
    public int ShardNumber => Shard?.Index ?? Member.Shard;

    public string Name => Member.Name;
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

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

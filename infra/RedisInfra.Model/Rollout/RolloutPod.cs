using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Rollout;

/// <summary>A pod that has to restart.</summary>
/// <param name="Name">The pod's name, which ends with its number in the workload.</param>
/// <param name="Workload">
/// The position of the pod's workload among the component's workloads. A pod that is a shard counts as a workload.
/// </param>
/// <param name="IsReady">Whether the pod is ready.</param>
/// <param name="IsMaster">Whether others depend on it: a master with replicas, or the leader of an ensemble.</param>
public sealed record RolloutPod(string Name, int Workload, bool IsReady, bool IsMaster)
{
    /// <summary>
    /// The replication id of the pod's server, which all members of a shard share; "" if it isn't known.
    /// </summary>
    public string ReplicationId { get; init; } = "";

    /// <summary>
    /// How many more masters the pod's cluster can lose and still elect a new master; 0 if that isn't known.
    /// </summary>
    public int SpareVotes { get; init; }

    /// <summary>The pod as one of this many shards without replicas, of which more than half must stay up.</summary>
    public RolloutPod AsShardOf(int shards) =>
        this with { Workload = shards - 1 - Number, ReplicationId = Name, SpareVotes = RolloutPlan.MinorityOf(shards) };

    internal int Number => int.TryParse(Name.AsSpan(Name.LastIndexOf('-') + 1), out var number) ? number : 0;

    /// <summary>The pod with what its Redis server reports.</summary>
    public RolloutPod With(ServerReport report)
    {
        var info = InfoText.Parse(report.Info);
        // Count the masters with slots, not the declared shards: shards that the same update adds have no vote yet.
        var voters = ClusterNodesText.Parse(report.ClusterNodes).Where(line => line.HasSlots).ToList();
        var failed = voters.Count(line => line.IsFailing);
        return this with
        {
            IsMaster = info.Text("role") == "master" && info.Replicas.Any(),
            ReplicationId = info.Text("master_replid"),
            SpareVotes = RolloutPlan.MinorityOf(voters.Count) - failed,
        };
    }

    /// <inheritdoc/>
    public override string ToString() => IsMaster ? $"{Name} (master)" : Name;
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Health;

/// <summary>The master of a shard. A standalone server and a Sentinel set each count as one shard.</summary>
/// <param name="Shard">The shard's name, such as "orders-2".</param>
/// <param name="Pod">The master's pod; null if the shard has no single master that answers.</param>
/// <param name="HashTag">The two characters around a hash tag; "" if hash tags don't decide where keys are.</param>
public sealed record ShardMaster(string Shard, string? Pod, string HashTag = "")
{
    /// <summary>One entry for each shard, so that each key is counted once. ZooKeeper has no shards.</summary>
    /// <param name="observation">An observation in which the servers were asked.</param>
    public static IReadOnlyList<ShardMaster> AllIn(Declaration declaration, Observation observation)
    {
        var sets = observation.Topologies.OfType<ObservedTopology.SentinelSet>().ToList();
        var pools = observation.Topologies.OfType<ObservedTopology.Pool>();
        return observation.Topologies switch
        {
            [] => [OfStandalone(declaration, observation)],
            [ObservedTopology.RedisCluster cluster] => [.. OfCluster(cluster.Name, cluster.Views)],
            [ObservedTopology.SentinelSet set] => [new(set.Declared.MasterName, MasterOf(set))],
            [ObservedTopology.Ensemble] => [],
            _ => [.. pools.SelectMany(pool => OfPool(pool, sets))],
        };
    }

    private static ShardMaster OfStandalone(Declaration declaration, Observation observation)
    {
        var answering = new PodRoster(declaration, observation.Pods).Declared.Where(pod => pod.ReadInfo() is not null);
        return new(declaration.Redundancy?.Deployment ?? "server", TheOnly(answering.Select(pod => pod.Name)));
    }

    private static IEnumerable<ShardMaster> OfCluster(string name, ObservedCluster cluster)
    {
        var areAllSlotsServed = cluster.ClaimedSlots.Count == SlotRange.SlotCount;
        foreach (var shard in cluster.Views.GroupBy(view => view.Member.Shard).OrderBy(shard => shard.Key))
        {
            var masters = shard.OfType<NodeView.Live>().Where(view => view.Self.IsMaster).ToList();
            var owners = masters.Where(view => !view.Self.Slots.IsEmpty).ToList();
            // A member that has lost its disk is a master without slots, and must not hide an unreachable owner.
            var isEmptyShard = owners.Count == 0 && areAllSlotsServed;
            var candidates = isEmptyShard ? masters : owners;
            yield return new($"{name}-{shard.Key}", TheOnly(candidates.Select(view => view.Member.Name)), "{}");
        }
    }

    private static IEnumerable<ShardMaster> OfPool(ObservedTopology.Pool pool, List<ObservedTopology.SentinelSet> sets)
    {
        return pool.Shards.Select(shard => new ShardMaster(shard.Name, PodOf(shard), pool.Declared.HashTag ?? ""));

        string? PodOf(ShardAnswer shard)
        {
            if (!pool.Declared.Members.TryGetValue(shard.Name, out var members))
                return shard.Failure is null ? shard.Name : null;
            var own = sets.Find(set => members.Any(member => set.Declared.Pods.Contains(member.Name)));
            return own is null ? null : MasterOf(own);
        }
    }

    private static string? MasterOf(ObservedTopology.SentinelSet set) =>
        set.Views.Master is { } master ? set.NameOf(master.Endpoint) : null;

    private static string? TheOnly(IEnumerable<string> pods) => pods.ToList() is [var only] ? only : null;
}

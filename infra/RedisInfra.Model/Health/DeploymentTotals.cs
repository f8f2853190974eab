using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Health;

/// <summary>The sums of a deployment. Keys and memory are counted at masters, because replicas are copies.</summary>
/// <param name="Pods">The declared pods, including Sentinels, proxies and exporters.</param>
/// <param name="Shards">The number of shards; 0 for ZooKeeper.</param>
/// <param name="CountedShards">The shards whose master has answered. The following sums only cover these.</param>
/// <param name="MemoryBytes">The memory that the masters compare with their maxmemory.</param>
/// <param name="MaxMemoryBytes">The sum of their maxmemory; null if a master has no limit.</param>
public sealed record DeploymentTotals(
    int Pods, int ReadyPods, int Shards, int CountedShards, long Keys, long MemoryBytes, long? MaxMemoryBytes)
{
    /// <summary>The totals; null if the pods couldn't be listed.</summary>
    public static DeploymentTotals? From(Declaration declaration, Observation observation)
    {
        if (!observation.Knows(Kinds.Pod))
            return null;

        var roster = new PodRoster(declaration, observation.Pods);
        var shards = ShardMaster.AllIn(declaration, observation);
        var masters = observation.Pods.IntersectBy(shards.Select(shard => shard.Pod), pod => pod.Name)
            .Select(pod => pod.ReadInfo()).OfType<InfoText>().ToList();
        var limits = masters.Select(info => info.Number("maxmemory")).ToList();
        return new(
            Pods: declaration.Workloads.Sum(workload => workload.Replicas ?? roster.PodsOf(workload).Count()),
            ReadyPods: roster.Declared.Count(pod => pod.IsReady),
            Shards: shards.Count,
            CountedShards: masters.Count,
            Keys: masters.Sum(info => info.KeyCount),
            MemoryBytes: masters.Sum(info => info.CountedMemory),
            MaxMemoryBytes: limits.Contains(0) ? null : limits.Sum());
    }
}

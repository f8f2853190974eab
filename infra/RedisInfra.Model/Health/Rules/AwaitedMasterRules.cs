using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Health.Rules;

/// <summary>No shard waits for an absent master because none of its replicas may be elected.</summary>
internal static class AwaitedMasterRules
{
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        foreach (var pod in context.Roster.Declared)
        {
            if (pod.Agent?.Health?.AwaitedMaster is not { } master)
                continue;
            var name = pod.Labels.GetValueOrDefault(CommonLabels.Instance, "NAME");
            yield return Finding.About(
                pod.Name, HealthLevel.Failing, PlacementErrors.MasterAwaited,
                $"The shard waits for its master {master.Pod}, because {master.Reason}.",
                remedy: $"Bring {master.Pod} back, which loses nothing. Only to give up what the replica lacks, run "
                    + $"`redisinfra failover {name} --lost`.");
        }
    }
}

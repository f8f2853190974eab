using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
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
            yield return Finding.About(
                pod.Name, HealthLevel.Failing, PlacementErrors.MasterAwaited,
                $"The shard waits for its master {master.Pod}, because {master.Reason}.",
                remedy: $"Bring {master.Pod} back, which has those writes. Only to give them up, run "
                    + $"`redisinfra failover {NameOf(context.Declaration)} --lost`.");
        }
    }

    /// <summary>The deployment's name. A pool's shards have names of their own, which begin with it.</summary>
    private static string? NameOf(Declaration declaration) => declaration.Workloads
        .Select(workload => workload.Selector?.GetValueOrDefault(CommonLabels.Instance))
        .MinBy(instance => instance?.Length);
}

using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>No pod of a deployment runs without its StatefulSet.</summary>
public static class OrphanRules
{
    /// <summary>The label of the servers in a pool's shards with replicas, whose value is the pool's group.</summary>
    public const string RingLabel = "redisinfra.io/ring";

    /// <summary>These findings fail no update, because Pulumi only deletes after all other steps.</summary>
    public static IEnumerable<Finding> Check(Declaration declaration, Observation observation, PodRoster roster)
    {
        // No declared Service selects the pods of a removed shard with replicas.
        var groups = declaration.Groups ?? [];
        var ofPools = observation.Pods.Where(pod => groups.Contains(pod.Labels.GetValueOrDefault(RingLabel)));
        var orphans = roster.All.UnionBy(ofPools, pod => pod.Name).Where(pod => pod.IsOrphan && !pod.IsTerminating);
        return orphans.Select(pod => Finding.About(
            pod.Name, HealthLevel.AtRisk, HealthErrors.UpdateUnfinished,
            "The pod runs without its StatefulSet, so nothing would replace it.",
            remedy: "If no update is running, run `redisinfra up`. It adopts the pod if it is declared, and otherwise "
                + "drains and removes it."));
    }
}

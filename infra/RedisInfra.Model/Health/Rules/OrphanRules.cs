using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;

namespace RedisInfra.Model.Health.Rules;

/// <summary>No pod of a deployment runs without its StatefulSet.</summary>
public static class OrphanRules
{
    /// <summary>The label of the servers in a pool's shards with replicas, whose value is the pool's group.</summary>
    public const string RingLabel = "redisinfra.io/ring";

    /// <summary>These findings fail no update, because Pulumi only deletes after all other steps.</summary>
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        // No declared Service selects the pods of a removed shard with replicas.
        var groups = context.Declaration.Groups ?? [];
        var ofPools = context.Observation.Pods.Where(pod => groups.Contains(pod.Labels.GetValueOrDefault(RingLabel)));
        var orphans = context.Roster.All.UnionBy(ofPools, pod => pod.Name)
            .Where(pod => pod.IsOrphan && !pod.IsTerminating);
        return orphans.Select(pod => Finding.About(
            pod.Name, HealthLevel.AtRisk, HealthErrors.UpdateUnfinished,
            "The pod runs without its StatefulSet, so nothing would replace it.",
            remedy: "If no update is running, run `redisinfra up`. It adopts the pod if it is declared, and otherwise "
                + "drains and removes it."));
    }
}

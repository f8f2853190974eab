using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Findings;

/// <summary>
/// Finds pods that an interrupted update hasn't restarted. Only commands ask this: an update restarts them itself.
/// </summary>
public static class UnfinishedRestarts
{
    /// <summary>One finding for each StatefulSet. A StatefulSet that was edited by hand has its own finding.</summary>
    public static IEnumerable<Finding> Find(Declaration declaration, Observation observation)
    {
        var unedited = observation.Objects.Where(found => found is { Kind: Kinds.StatefulSet, Editors: [] })
            .IntersectBy(declaration.OfKind(Kinds.StatefulSet).Select(set => set.Name), found => found.Name);
        foreach (var set in unedited)
        {
            var pods = observation.Pods.Where(pod => pod.Workload == set.Name && pod.IsOutdated).ToList();
            if (pods.Count == 0)
                continue;
            var text = $"These pods still have an older template: {Amounts.List(pods.Select(pod => pod.Name))}.";
            yield return Finding.About($"{set}", HealthLevel.AtRisk, HealthErrors.UpdateUnfinished, text);
        }
    }
}

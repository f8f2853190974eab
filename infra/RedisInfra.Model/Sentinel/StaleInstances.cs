using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>
/// Finds the replicas and Sentinels that are gone. Sentinels never forget either by themselves, and count the majority
/// over all known Sentinels, dead ones included.
/// </summary>
public static class StaleInstances
{
    /// <summary>
    /// Finds instances that don't answer and that every Sentinel considers down. If one Sentinel still reaches an
    /// instance, it is only unreachable from here, and stays.
    /// </summary>
    public static ImmutableArray<StaleInstance> Find(ObservedSet set)
    {
        var sentinels =
            from one in set.Watching
            from other in one.Sentinels
            where !set.Answers(other)
            group (By: one.Endpoint, other.Endpoint, other.IsDown) by other.Id into same
            where same.All(view => view.IsDown)
            select new StaleInstance(same.First().Endpoint, true, [.. same.Select(view => view.By)]);
        var replicas =
            from one in set.Watching
            from replica in one.Replicas
            where !set.AnswersAt(replica.Endpoint)
            group (By: one.Endpoint, replica.IsDown) by replica.Endpoint into same
            where same.All(view => view.IsDown)
            select new StaleInstance(same.Key, false, [.. same.Select(view => view.By)]);
        return
        [
            .. sentinels.OrderBy(Order, StringComparer.Ordinal), .. replicas.OrderBy(Order, StringComparer.Ordinal),
        ];
    }

    private static string Order(StaleInstance one) => one.Endpoint;
}

using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds replicas that follow the master of another shard. That happens if a resize of a single StatefulSet is rolled
/// back after a member has changed its shard. Pure.
/// </summary>
public static class StrayReplicas
{
    /// <summary>
    /// The steps that return these replicas to their shards. A replica only leaves a master that keeps a connected
    /// replica in its own shard, because a stray may be that master's only copy.
    /// </summary>
    public static IEnumerable<FormationStep.Replicate> Returns(ObservedCluster observed)
    {
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToLookup(view => view.Member.Shard);
        foreach (var followed in owners.SelectMany(shard => shard))
        {
            var replicas = observed.ReplicasOf(followed.Self.Id)
                .ToLookup(replica => replica.Member.Shard == followed.Member.Shard);
            var (own, strays) = (replicas[true], replicas[false]);
            if (!own.Any(replica => replica.IsMasterLinkUp))
                continue;

            foreach (var stray in strays)
            {
                if (owners[stray.Member.Shard].ToList() is [var master])
                    yield return new FormationStep.Replicate(stray.Member, master.Member);
            }
        }
    }
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Selects the members that a preview plans with, while some declared members don't exist yet.</summary>
public static class ForecastMembers
{
    /// <summary>Whether a member answers, and is part of a cluster.</summary>
    public static bool HasJoined(ObservedCluster observed, Member member) =>
        observed.ViewOf(member) is { Records.Length: > 1 };

    /// <summary>The members that affect which slots move.</summary>
    public static IEnumerable<Member> Select(DesiredCluster desired, ObservedCluster observed) =>
        desired.Shards.SelectMany(shard => Select(shard, observed));

    private static IEnumerable<Member> Select(Shard shard, ObservedCluster observed)
    {
        // A shard that doesn't exist yet counts as new.
        var joined = shard.Members.Where(member => HasJoined(observed, member)).ToList();
        if (joined.Count == 0)
            return shard.Members;

        // Replicas that don't exist yet affect no move. But an unreachable member may be the master of the shard, and
        // a plan without it would take its replicas for a shard that has no master.
        var hasMaster = joined.Any(member => observed.ViewOf(member)!.Self.IsMaster);
        return hasMaster
            ? joined
            : shard.Members.Where(member => joined.Contains(member) || observed.ViewOf(member) is null);
    }
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Finds failed replicas. A cluster can grow without them: when one returns, it learns the new members and slots from
/// the others.
/// </summary>
public static class DeadReplicas
{
    /// <summary>The unreachable members, if all of them are failed replicas.</summary>
    /// <returns>
    /// Empty if no member is unreachable, if no master with slots answers, or if a member has another problem, such as
    /// loading. Null while it isn't certain that the unreachable members are failed replicas, for example because not
    /// every master has marked them as failed.
    /// </returns>
    public static IReadOnlyList<Member>? Find(ObservedCluster observed)
    {
        var unreachable = observed.Unreachable.ToList();
        var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
        var hasOtherProblem = unreachable.Any(view => view.Reason != UnreachableReason.Unreachable);
        if (unreachable.Count == 0 || owners.Count == 0 || hasOtherProblem)
            return [];

        var haveMasters = unreachable.All(view => owners.Any(owner => owner.Member.Shard == view.Member.Shard));
        var areDead = observed.ClaimedSlots.Equals(SlotSet.All) && haveMasters && owners.All(HasMarkedAllAsFailed);
        return areDead ? [.. unreachable.Select(view => view.Member)] : null;

        bool HasMarkedAllAsFailed(NodeView.Live owner)
        {
            var missing = owner.Peers.Where(record => observed.ById(record.Id) is null).ToList();
            return missing.Count >= unreachable.Count && missing.All(FormationPredecessors.IsGone);
        }
    }

    /// <summary>Whether the members that answer agree that the owners of all slots work.</summary>
    public static bool AreAllOwnersUp(ObservedCluster observed) => observed.Live.Any() && observed.Live.All(
        view => view.IsStateOk && !view.Peers.Any(record => record.IsFailing && !record.Slots.IsEmpty));

    /// <summary>The warning that an update continues without them.</summary>
    public static Diagnostic Warning(string cluster, IEnumerable<Member> dead) => ServerErrors.LittleRedundancy.At(
        $"Redis Cluster \"{cluster}\"",
        $"These replicas have failed: {string.Join(", ", dead.Select(member => member.Name))}.",
        cause: "Their shards have a master, so up doesn't wait for them.",
        remedy: "Check their pods. They join by themselves when they run again.");
}

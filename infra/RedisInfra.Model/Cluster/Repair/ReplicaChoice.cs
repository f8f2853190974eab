using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>
/// Chooses replicas that follow another master. Such a replica discards its data, so that must not be needed.
/// </summary>
internal static class ReplicaChoice
{
    private const int MaxChain = 10;

    public static (ImmutableArray<RepairStep.Replicate> Steps, ImmutableArray<Diagnostic> Left) Choose(
        string where, ObservedCluster observed)
    {
        var steps = new List<RepairStep.Replicate>();
        var left = ImmutableArray.CreateBuilder<Diagnostic>();
        var owners = observed.Live.Where(view => view.Self is { IsMaster: true, Slots.IsEmpty: false }).ToList();
        var followers = owners.ToDictionary(view => view.Self.Id,
            view => observed.Live.Where(other => other.Self.IsReplica && other.Self.Master == view.Self.Id).ToList());
        foreach (var replica in observed.Live.Where(view => view.Self.IsReplica))
        {
            if (replica.Self.Master is { } id && observed.ById(id) is { Self.IsMaster: true })
                continue;
            var to = Head(observed, replica);
            if (to is null && observed.HasOwnData(replica))
            {
                left.Add(ClusterErrors.OrphanedReplica.At(
                    $"{where}, member {replica.Member.Name}",
                    $"This member replicates {MasterOf(observed, replica)}, which is gone, and has "
                        + $"{observed.DescribeOwnData(replica)}.",
                    remedy: $"{DestructiveAdvice.ResetMember(replica.Member.Name, Evidence.None)}."));
                continue;
            }
            var why = to is null ? $"its master {MasterOf(observed, replica)} is gone, and it holds no keys"
                : $"its master {MasterOf(observed, replica)} is itself a replica";
            to ??= Fewest(owners, followers);
            if (to is null)
                continue;
            steps.Add(new RepairStep.Replicate(replica.Member, to.Member, why));
            if (followers.TryGetValue(to.Self.Id, out var list))
                list.Add(replica);
        }
        // Replicas that were just reassigned are counted the next time.
        if (steps.Count == 0)
            Spare(where, owners, followers, steps, left);
        return ([.. steps], left.ToImmutable());
    }

    /// <summary>Gives a master without a replica one from a master that keeps another whose link is up.</summary>
    private static void Spare(
        string where, List<NodeView.Live> owners, Dictionary<NodeId, List<NodeView.Live>> followers,
        List<RepairStep.Replicate> steps, ImmutableArray<Diagnostic>.Builder left)
    {
        if (followers.Values.All(list => list.Count == 0))
            return; // A cluster without replicas, by design.
        foreach (var bare in owners.Where(view => followers[view.Self.Id].Count == 0))
        {
            var donor = owners.Where(view => followers[view.Self.Id].Count(other => other.IsMasterLinkUp) > 1)
                .OrderByDescending(view => followers[view.Self.Id].Count)
                .ThenBy(view => view.Member.Name, StringComparer.Ordinal).FirstOrDefault();
            if (donor is null)
            {
                left.Add(ServerErrors.LittleRedundancy.At(
                    $"{where}, member {bare.Member.Name}",
                    "This master has no replica, and no other master has one to spare.",
                    remedy: "Start another server, and let it replicate this master."));
                continue;
            }
            var replica = followers[donor.Self.Id].Where(other => other.IsMasterLinkUp)
                .OrderByDescending(other => other.Member.Name, StringComparer.Ordinal).First();
            followers[donor.Self.Id].Remove(replica);
            followers[bare.Self.Id].Add(replica);
            steps.Add(new RepairStep.Replicate(replica.Member, bare.Member,
                $"{bare.Member.Name} has no replica, and {donor.Member.Name} keeps another one"));
        }
    }

    /// <summary>Finds the master at the end of a chain of replicas; null if it ends at a node that is gone.</summary>
    private static NodeView.Live? Head(ObservedCluster observed, NodeView.Live replica)
    {
        var at = replica;
        for (var i = 0; i < MaxChain && at is not null; i++)
        {
            if (at.Self.IsMaster)
                return at;
            at = at.Self.Master is { } id ? observed.ById(id) : null;
        }
        return null;
    }

    private static NodeView.Live? Fewest(
        List<NodeView.Live> owners, Dictionary<NodeId, List<NodeView.Live>> followers) =>
        owners.OrderBy(view => followers[view.Self.Id].Count)
            .ThenBy(view => view.Member.Name, StringComparer.Ordinal).FirstOrDefault();

    private static string MasterOf(ObservedCluster observed, NodeView.Live replica) =>
        replica.Self.Master is { } id ? observed.NameOf(id) : "an unknown node";
}

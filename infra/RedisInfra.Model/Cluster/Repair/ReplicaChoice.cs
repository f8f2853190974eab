using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>
/// Chooses replicas that get another master. Such a replica discards its data, so it is only chosen if that data isn't
/// needed.
/// </summary>
internal static class ReplicaChoice
{
    private const int MaxChain = 10;

    public static (ImmutableArray<RepairStep.Replicate> Steps, ImmutableArray<Diagnostic> Left) Choose(
        string where, ObservedCluster observed)
    {
        var steps = new List<RepairStep.Replicate>();
        var unrepaired = ImmutableArray.CreateBuilder<Diagnostic>();
        var owners = observed.Live.Where(view => view.Self is { IsMaster: true, Slots.IsEmpty: false }).ToList();
        var followers = owners.ToDictionary(view => view.Self.Id,
            view => observed.ReplicasOf(view.Self.Id).Where(other => other.Self.IsReplica).ToList());
        foreach (var replica in observed.Live.Where(view => view.Self.IsReplica))
        {
            if (replica.Self.Master is { } id && observed.ById(id) is { Self.IsMaster: true })
                continue;
            var master = MasterAtEndOfChain(observed, replica);
            if (master is null && observed.HasOwnData(replica))
            {
                unrepaired.Add(ClusterErrors.MemberCannotRejoin.At(
                    $"{where}, member {replica.Member.Name}",
                    $"This member replicates {MasterOf(observed, replica)}, which is gone, and has "
                        + $"{observed.DescribeOwnData(replica)}.",
                    cause: "Following another master would delete them, and they may not exist anywhere else.",
                    remedy: $"{DestructiveAdvice.ResetMember(replica.Member.Name, Evidence.None)}."));
                continue;
            }
            var why = master is null
                ? $"its master {MasterOf(observed, replica)} is gone, and it holds no keys"
                : $"its master {MasterOf(observed, replica)} is itself a replica";
            master ??= WithFewestReplicas(owners, followers);
            if (master is null)
                continue;
            steps.Add(new RepairStep.Replicate(replica.Member, master.Member, why));
            if (followers.TryGetValue(master.Self.Id, out var list))
                list.Add(replica);
        }
        // Replicas that were just reassigned are counted the next time.
        if (steps.Count == 0)
            ShareReplicas(where, owners, followers, steps, unrepaired);
        return ([.. steps], unrepaired.ToImmutable());
    }

    /// <summary>
    /// Gives each master without a replica a spare replica of another master. That other master keeps at least one
    /// replica whose link is up.
    /// </summary>
    private static void ShareReplicas(
        string where, List<NodeView.Live> owners, Dictionary<NodeId, List<NodeView.Live>> followers,
        List<RepairStep.Replicate> steps, ImmutableArray<Diagnostic>.Builder unrepaired)
    {
        if (followers.Values.All(list => list.Count == 0))
            return; // A cluster without replicas, by design.
        foreach (var lonely in owners.Where(view => followers[view.Self.Id].Count == 0))
        {
            var donor = owners.Where(view => followers[view.Self.Id].Count(other => other.IsMasterLinkUp) > 1)
                .OrderByDescending(view => followers[view.Self.Id].Count)
                .ThenBy(view => view.Member.Name, StringComparer.Ordinal).FirstOrDefault();
            if (donor is null)
            {
                unrepaired.Add(ServerErrors.LittleRedundancy.At(
                    $"{where}, member {lonely.Member.Name}",
                    "This master has no replica, and no other master has one to spare.",
                    remedy: "Start another server, and let it replicate this master."));
                continue;
            }
            var replica = followers[donor.Self.Id].Where(other => other.IsMasterLinkUp)
                .OrderByDescending(other => other.Member.Name, StringComparer.Ordinal).First();
            followers[donor.Self.Id].Remove(replica);
            followers[lonely.Self.Id].Add(replica);
            steps.Add(new RepairStep.Replicate(replica.Member, lonely.Member,
                $"{lonely.Member.Name} has no replica, and {donor.Member.Name} keeps another one"));
        }
    }

    /// <summary>Finds the master at the end of a chain of replicas; null if it ends at a node that is gone.</summary>
    private static NodeView.Live? MasterAtEndOfChain(ObservedCluster observed, NodeView.Live replica)
    {
        var current = replica;
        for (var i = 0; i < MaxChain && current is not null; i++)
        {
            if (current.Self.IsMaster)
                return current;
            current = current.Self.Master is { } id ? observed.ById(id) : null;
        }
        return null;
    }

    private static NodeView.Live? WithFewestReplicas(
        List<NodeView.Live> owners, Dictionary<NodeId, List<NodeView.Live>> followers) =>
        owners.OrderBy(view => followers[view.Self.Id].Count)
            .ThenBy(view => view.Member.Name, StringComparer.Ordinal).FirstOrDefault();

    private static string MasterOf(ObservedCluster observed, NodeView.Live replica) =>
        replica.Self.Master is { } id ? observed.NameOf(id) : "an unknown node";
}

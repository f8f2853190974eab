using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>Finds a member of a Redis Cluster that the user can reset without losing data.</summary>
internal static class ResetChoice
{
    /// <summary>The advice for a situation that ends when any one of the candidates is reset.</summary>
    public static string Advise(ObservedCluster observed, IEnumerable<NodeView.Live> candidates)
    {
        var emptiestFirst = candidates.OrderBy(view => view.KeyCount)
            .ThenBy(view => view.Member.Name, StringComparer.Ordinal).ToList();
        foreach (var candidate in emptiestFirst)
        {
            var evidence = EvidenceFor(observed, candidate);
            if (evidence != Evidence.None)
                return DestructiveAdvice.ResetMember(candidate.Member.Name, evidence);
        }

        var names = Amounts.List(emptiestFirst.Select(view => view.Member.Name));
        return DestructiveAdvice.ResetMember(names, Evidence.None);
    }

    /// <summary>What shows that the member can be reset.</summary>
    public static Evidence EvidenceFor(ObservedCluster observed, NodeView.Live member)
    {
        // An unreachable node may be the master or a replica of this member, and may have other keys.
        var knowsUnreachableNode = member.Peers.Any(peer => observed.ById(peer.Id) is null);
        if (knowsUnreachableNode)
            return Evidence.None;

        if (!observed.HasOwnData(member))
        {
            var hasReplicaWithKeys = observed.ReplicasOf(member.Self.Id).Any(view => view.KeyCount > 0);
            return hasReplicaWithKeys ? Evidence.None : Evidence.SeenEmpty(member.Member.Name);
        }

        var master = member.Self.Master is { } id ? observed.ById(id) : null;
        var isCopy = member.IsMasterLinkUp && master is { Self.IsMaster: true } && master.KeyCount >= member.KeyCount
            && master.FunctionsDigest == member.FunctionsDigest;
        return isCopy ? Evidence.SeenCopy(master!.Member.Name) : Evidence.None;
    }
}

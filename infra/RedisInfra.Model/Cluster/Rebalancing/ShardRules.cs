using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Warns if slots will be less safe at their new owner.</summary>
internal static class ShardRules
{
    public static IEnumerable<Diagnostic> Warnings(RebalanceDraft draft) =>
        [.. FewReplicas(draft), .. SecondOwners(draft)];

    private static IEnumerable<Diagnostic> FewReplicas(RebalanceDraft draft)
    {
        var input = draft.Input;
        var destinations = draft.Moves.Select(move => move.To.Name).ToHashSet(StringComparer.Ordinal);
        var replicas = input.Live.Where(view => view is { Self.IsReplica: true, IsMasterLinkUp: true })
            .ToLookup(view => view.Self.Master);
        foreach (var master in input.PlannedMasters.Where(master =>
            destinations.Contains(master.Name) && master.View is not null))
        {
            var declared = master.Shard!.Members.Length - 1;
            var live = replicas[master.View!.Self.Id].Count();
            if (live >= declared)
                continue;
            yield return ServerErrors.LittleRedundancy.At(
                input.Where,
                $"{master.Name} gets slots, and has {live} of {declared} replicas connected.",
                cause: "Its data is lost if it fails before they are connected.",
                remedy: "Wait for its replicas, or accept the risk.");
        }
    }

    private static IEnumerable<Diagnostic> SecondOwners(RebalanceDraft draft)
    {
        var leaving = draft.Input.Request.Leaving.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        return draft.Input.PlannedMasters.Where(master => master.Shard is null && !leaving.Contains(master.Name))
            .Select(master => ClusterErrors.UnusualLayout.At(
                draft.Input.Where,
                $"{master.Name} is a second master with slots in shard {master.Member.Shard}.",
                cause: "A shard has one master, so these slots are moved."));
    }
}

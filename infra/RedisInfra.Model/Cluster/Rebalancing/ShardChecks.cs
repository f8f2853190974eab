using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Warns if slots will be less safe at their new owner.</summary>
internal static class ShardChecks
{
    public static IEnumerable<Diagnostic> Warnings(RebalanceDraft draft) =>
        [.. FewReplicas(draft), .. SharedPlaces(draft), .. SecondOwners(draft), .. Lingering(draft)];

    private static IEnumerable<Diagnostic> FewReplicas(RebalanceDraft draft)
    {
        var situation = draft.Situation;
        var takers = draft.Moves.Select(move => move.To.Name).ToHashSet(StringComparer.Ordinal);
        var replicas = situation.Live.Where(view => view is { Self.IsReplica: true, IsMasterLinkUp: true })
            .ToLookup(view => view.Self.Master);
        foreach (var master in situation.PlannedMasters.Where(master =>
            takers.Contains(master.Name) && master.View is not null))
        {
            var declared = master.Shard!.Members.Length - 1;
            var live = replicas[master.View!.Self.Id].Count();
            if (live >= declared)
                continue;
            yield return new Diagnostic("RI3222", situation.Where,
                $"{master.Name} gets slots and has {live} of {declared} replicas connected",
                "its data is lost if it fails before they are", "Wait for its replicas, or accept the risk",
                Severity.Warning);
        }
    }

    private static IEnumerable<Diagnostic> SharedPlaces(RebalanceDraft draft) =>
        draft.Situation.Request.Desired.Shards.Where(shard => shard.Members.Length > 1
                && shard.Members[0].Place is not null
                && shard.Members.All(member => member.Place == shard.Members[0].Place))
            .Select(shard => new Diagnostic("RI3223", draft.Situation.Where,
                $"all members of shard {shard.Index} are in {shard.Members[0].Place}",
                "they fail together, and its slots with them", "Spread them over hosts or zones", Severity.Warning));

    private static IEnumerable<Diagnostic> SecondOwners(RebalanceDraft draft)
    {
        var leaving = draft.Situation.Request.Leaving.Select(member => member.Name).ToHashSet(StringComparer.Ordinal);
        return draft.Situation.PlannedMasters.Where(master => master.Shard is null && !leaving.Contains(master.Name))
            .Select(master => new Diagnostic("RI3225", draft.Situation.Where,
                $"{master.Name} of shard {master.Member.Shard} owns slots, but isn't the shard's main master",
                "a shard has one master, so its slots are moved", "Nothing needs to be done", Severity.Warning));
    }

    private static IEnumerable<Diagnostic> Lingering(RebalanceDraft draft) =>
        draft.Scan.Strangers.Where(stranger => stranger.IsLingering)
            .Select(stranger => new Diagnostic("RI3224", draft.Situation.Where,
                $"{stranger.Seers} member(s) still know {stranger.Record.Id.Short}, which is down and without slots",
                "slots can move without it", "If it will never return, run CLUSTER FORGET for it on every node",
                Severity.Warning));
}

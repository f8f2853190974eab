using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks that every shard with a weight gets slots, and that new masters hold no keys.</summary>
internal static class QuotaChecks
{
    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft)
    {
        var planned = draft.Situation.PlannedMasters;
        for (var i = 0; i < planned.Length; i++)
        {
            if (planned[i].Shard is not { } shard || draft.Quotas.Of[i] > 0 || shard.Weight == 0)
                continue;
            yield return new Diagnostic("RI3210", draft.Situation.Where,
                $"shard {shard.Index} has weight {shard.Weight}",
                "its share of the 16384 slots is less than one, and a master needs a slot",
                "Raise its weight or lower the others'");
        }
        foreach (var master in planned.Where(master =>
            master is { Weight: > 0, View.KeyCount: > 0, Owned.IsEmpty: true }))
        {
            yield return new Diagnostic("RI3205", draft.Situation.Where,
                $"{master.Name} holds {master.View!.KeyCount} key(s) but owns no slots",
                "these keys would mix with those that are moved to it",
                $"{DestructiveAdvice.EmptyServer(master.Name, Evidence.None)}. Then run again");
        }
    }
}

using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks that every shard with a weight gets slots, and that new masters hold no keys.</summary>
internal static class QuotaRules
{
    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft)
    {
        var planned = draft.Input.PlannedMasters;
        for (var i = 0; i < planned.Length; i++)
        {
            if (planned[i].Shard is not { } shard || draft.Quotas.Counts[i] > 0 || shard.Weight == 0)
                continue;
            yield return ArgumentErrors.InvalidValue.At(
                draft.Input.Where,
                $"With weight {shard.Weight}, shard {shard.Index} would get none of the 16,384 slots.",
                remedy: "Increase its weight, or decrease the others.");
        }
        foreach (var master in planned.Where(master =>
            master is { Weight: > 0, View.KeyCount: > 0, Owned.IsEmpty: true }))
        {
            yield return ServerErrors.UnexpectedKeys.At(
                draft.Input.Where,
                $"{master.Name} has {Amounts.Count(master.View!.KeyCount, "key")}, but owns no slots.",
                cause: "These keys would mix with those that are moved to it.",
                remedy: $"{DestructiveAdvice.EmptyServer(master.Name, Evidence.None)}. Then run the command again.");
        }
    }
}

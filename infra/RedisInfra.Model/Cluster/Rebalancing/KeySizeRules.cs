using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Checks for keys so big that moving one with MIGRATE blocks both nodes for long (hazard 9), or
/// gets one of them killed for its memory.</summary>
internal static class KeySizeRules
{
    /// <summary>The assumed speed of MIGRATE for a big key: 50 MB/s.</summary>
    private const long BytesPerMillisecond = 50_000;

    /// <summary>
    /// The cost of moving each slot, in bytes; a slot that can't be moved costs far more than any other.
    /// </summary>
    public static long[] Costs(RebalanceInput input, ClusterLoad load, MigrationMethod method)
    {
        long[] costs = [.. load.Slots.Select(slot => slot.Bytes)];
        if (method != MigrationMethod.Windows)
            return costs;
        var limit = Math.Min(Limit(input), Room(load));
        foreach (var key in load.BigKeys.Where(key => key.Bytes > limit))
            costs[key.Slot] = RebalanceDefaults.TooBigBytes;
        return costs;
    }

    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft)
    {
        if (draft.Method != MigrationMethod.Windows)
            yield break;
        var outsized = TooBig(draft, Room(draft.Load)).ToList();
        foreach (var key in outsized)
            yield return key.Outsized(draft.Input.Where, Room(draft.Load));
        foreach (var key in TooBig(draft, Limit(draft.Input)).Except(outsized))
        {
            yield return ClusterErrors.KeyTooLargeForMigrate.At(
                draft.Input.Where,
                Describe(key),
                cause: $"A MIGRATE of more than {Amounts.Bytes(Limit(draft.Input))} may block both servers until a "
                    + "failover starts.");
        }
    }

    public static IEnumerable<Diagnostic> Warnings(RebalanceDraft draft)
    {
        if (draft.Method == MigrationMethod.Windows)
            yield break;
        foreach (var key in TooBig(draft, Limit(draft.Input)))
            yield return ClusterErrors.LargeKey.At(draft.Input.Where, Describe(key));
    }

    private static string Describe(BigKey key) =>
        $"The key {key.Name} of slot {key.Slot} at {key.Member} takes {Amounts.Bytes(key.Bytes)} and must move.";

    /// <summary>The size in bytes of the biggest key that may be moved with MIGRATE.</summary>
    private static long Limit(RebalanceInput input)
    {
        if (input.Request.MaxKeyBytes is { } bytes)
            return bytes;
        long timeoutMs = input.PlannedMasters.Select(master => master.View?.NodeTimeoutMs ?? 0).Where(ms => ms > 0)
            .DefaultIfEmpty(Formation.FormationDefaults.NodeTimeoutMs).Min();
        return timeoutMs / RebalanceDefaults.NodeTimeoutParts * BytesPerMillisecond;
    }

    /// <summary>The biggest key for which all masters have the memory to move it, in bytes.</summary>
    private static long Room(ClusterLoad load) =>
        load.Memory.Values.Select(use => MemoryBudget.LargestKey(use.MaxBytes)).Append(long.MaxValue).Min();

    private static IEnumerable<BigKey> TooBig(RebalanceDraft draft, long limit)
    {
        var moved = draft.Moves.ToLookup(move => move.From.Name, move => move.Slots, StringComparer.Ordinal);
        return draft.Load.BigKeys
            .Where(key => key.Bytes > limit && moved[key.Member].Any(slots => slots.Contains(key.Slot)))
            .OrderByDescending(key => key.Bytes).ThenBy(key => key.Slot)
            .ThenBy(key => key.Name, StringComparer.Ordinal);
    }
}

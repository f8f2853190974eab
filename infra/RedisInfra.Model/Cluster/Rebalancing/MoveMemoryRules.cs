using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Checks whether the masters that receive slots have enough memory for the keys (hazard 10). Slots that such a master
/// also gives away aren't subtracted, because it isn't certain when their memory becomes free.
/// </summary>
internal static class MoveMemoryRules
{
    public static IEnumerable<Diagnostic> Refusals(RebalanceDraft draft)
    {
        foreach (var group in ByDestination(draft))
        {
            if (!draft.Load.Memory.TryGetValue(group.Key, out var memory))
                continue;
            var moved = group.Sum(move => move.Bytes + move.Slots.Sum(slot => draft.Load.Slots[slot].OverheadBytes));
            if (memory.RefusalToReceive(draft.Input.Where, group.Key, moved) is { } refusal)
                yield return refusal;
        }
    }

    public static IEnumerable<Diagnostic> Warnings(RebalanceDraft draft) =>
        ByDestination(draft).Where(group => group.Any(move => move.Keys > 0))
            .Where(group => !draft.Load.Memory.ContainsKey(group.Key) && !draft.Input.AssumedNewMembers.Contains(
                group.Key))
            .Select(group => ClusterErrors.MemoryUnknown.At(
                draft.Input.Where,
                $"The memory of {group.Key} isn't known.",
                cause: "The moved keys may not fit.",
                remedy: "Allow INFO and CONFIG GET for the configured user."));

    private static IEnumerable<IGrouping<string, SlotMove>> ByDestination(RebalanceDraft draft) =>
        draft.Moves.GroupBy(move => move.To.Name, StringComparer.Ordinal)
            .OrderBy(group => group.Key, StringComparer.Ordinal);
}

using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Judges the fill of the shards: whether it needs a correction, and what keeps it uneven.</summary>
internal static class FillRules
{
    private const int Percent = 100;

    /// <summary>
    /// Whether a plan brings a shard closer to its share by more than the tolerance. The comparison is with the plan
    /// and not with the mean, because a large slot can keep a shard above the mean for ever. After the plan, the noise
    /// of a new sample is far below the tolerance, so no slot moves back.
    /// </summary>
    public static bool IsWorthCorrecting(RebalanceInput input, ImmutableArray<ShardFill> fill)
    {
        // Shards are compared by rank, because it is no gain if two shards only trade places.
        var shares = Shares(input, fill);
        var before = fill.Select((shard, i) => (Excess: shard.BytesBefore - shares[i], Share: shares[i])).Order();
        var after = fill.Select((shard, i) => shard.BytesAfter - shares[i]).Order();
        return before.Zip(after).Any(rank => Math.Abs(rank.First.Excess - rank.Second) > Tolerance(rank.First.Share));
    }

    public static IEnumerable<Diagnostic> Warnings(RebalanceDraft draft) => [.. TooLarge(draft), .. Unlocated(draft)];

    /// <summary>Names the largest slot of each shard that stays too full because of it.</summary>
    private static IEnumerable<Diagnostic> TooLarge(RebalanceDraft draft)
    {
        var shares = Shares(draft.Input, draft.Fill);
        foreach (var (master, fill) in draft.Fill.Index())
        {
            var tolerance = Tolerance(shares[master]);
            if (fill.BytesAfter <= shares[master] + tolerance)
                continue;
            var slot = Enumerable.Range(0, SlotRange.SlotCount).Where(slot => draft.Owners[slot] == master)
                .MaxBy(slot => draft.Load.Slots[slot].Bytes);
            var data = draft.Load.Slots[slot];
            if (data.Bytes <= tolerance || !draft.Load.MainContents.TryGetValue(slot, out var content))
                continue;
            var fitsAnEvenShare = data.Bytes < shares[master];
            var remedy = fitsAnEvenShare
                ? "Another number of shards may divide the large slots more evenly. Otherwise, split the key or use "
                    + "more hash tags in your application."
                : null;
            yield return ClusterErrors.TooLargeToBalance.At(
                draft.Input.Where,
                $"The {content} is too large to balance: its slot {slot} has {Amounts.Count(data.Keys, "key")} with "
                    + $"about {Amounts.Bytes(data.Bytes)}. {fill.Master} will hold about "
                    + $"{Amounts.Bytes(fill.BytesAfter)}, and an even share is {Amounts.Bytes(shares[master])}.",
                remedy: remedy);
        }
    }

    private static IEnumerable<Diagnostic> Unlocated(RebalanceDraft draft) => draft.Load.UnlocatedBytes
        .OrderBy(master => master.Key, StringComparer.Ordinal)
        .Select(master => ClusterErrors.MemoryUnknown.At(
            draft.Input.Where,
            $"The keys that were sampled at {master.Key} don't explain {Amounts.Bytes(master.Value)} of its memory.",
            cause: "The plan assumes that this memory is spread over all keys. If it is in a few large keys, the "
                + "estimates are wrong, and the shards may stay unevenly filled.",
            remedy: "Look for large keys with redis-cli --memkeys, and allow MEMORY USAGE and SCAN for the user."));

    private static long[] Shares(RebalanceInput input, ImmutableArray<ShardFill> fill)
    {
        Int128 bytes = fill.Sum(shard => shard.BytesAfter);
        var weights = input.PlannedMasters.Sum(master => (long)master.Weight);
        return [.. input.PlannedMasters.Select(master => (long)(bytes * master.Weight / weights))];
    }

    private static long Tolerance(long share) =>
        Math.Max(share * RebalanceDefaults.FillTolerancePercent / Percent, RebalanceDefaults.RangePriceBytes);
}

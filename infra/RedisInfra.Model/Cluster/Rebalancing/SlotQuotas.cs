using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// The number of slots that each master will own: its exact share rounded down or up, so that few slots move.
/// </summary>
/// <param name="Counts">A quota for each master.</param>
/// <param name="Undecided">Masters with an equal claim to one more slot; <paramref name="Extras"/> of them get
/// it.</param>
/// <param name="Extras">Number of undecided masters that get one more slot.</param>
internal sealed record SlotQuotas(ImmutableArray<int> Counts, ImmutableArray<int> Undecided, int Extras)
{
    private const int WouldOwnNothing = 0;
    private const int HasSurplus = 1;
    private const int NeedsMore = 2;

    /// <summary>Weights that stand for numbers of slots are multiplied by this, so that little is rounded.</summary>
    private const long Precision = 1024;

    /// <summary>The shares by the shards' weights.</summary>
    public static SlotQuotas For(ImmutableArray<PlannedMaster> planned) =>
        For(planned, [.. planned.Select(master => (long)master.Weight)]);

    /// <summary>The numbers of slots that these owners have.</summary>
    public static SlotQuotas Exactly(int masters, IEnumerable<int> owners)
    {
        var counts = new int[masters];
        foreach (var owner in owners)
            counts[owner]++;
        return new SlotQuotas([.. counts], [], 0);
    }

    /// <summary>
    /// Keeps the proportions of existing shards, which an earlier balance by bytes may have chosen. New shards get
    /// their share by weight, and the slots of leaving shards are distributed by weight.
    /// </summary>
    public static SlotQuotas Keeping(RebalanceInput input)
    {
        var planned = input.PlannedMasters;
        var existing = planned.Where(master => master.Weight > 0 && !input.IsNew(master)).ToList();
        var existingWeights = existing.Sum(master => (long)master.Weight);
        var allWeights = planned.Sum(master => (long)master.Weight);
        var owned = Precision * existing.Sum(master => master.Owned.Count);
        var gained = ShareOf(existingWeights) - owned;
        return For(planned, [.. planned.Select(master => master.Weight > 0 ? AtLeastOneSlot(master) : 0)]);

        long AtLeastOneSlot(PlannedMaster master) => Math.Max(Precision, Wanted(master));

        long ShareOf(long weight) => Precision * SlotRange.SlotCount * weight / allWeights;

        long Wanted(PlannedMaster master)
        {
            if (input.IsNew(master))
                return ShareOf(master.Weight);
            var own = Precision * master.Owned.Count;
            return own + (gained < 0 ? gained * own / owned : gained * master.Weight / existingWeights);
        }
    }

    /// <summary>
    /// Distributes by largest remainder, but masters that own more than their rounded-down share come first, because
    /// each of them saves a move. Masters with equal remainders are decided later, when slots are assigned, so that no
    /// range must be split for one slot.
    /// </summary>
    private static SlotQuotas For(ImmutableArray<PlannedMaster> planned, long[] weightOfEach)
    {
        var weights = weightOfEach.Sum();
        long[] shares = [.. weightOfEach.Select(weight => SlotRange.SlotCount * weight)];
        int[] quotas = [.. shares.Select(share => (int)(share / weights))];
        var extras = SlotRange.SlotCount - quotas.Sum();
        if (extras == 0)
            return new SlotQuotas([.. quotas], [], 0);
        var claims = Enumerable.Range(0, planned.Length).Where(i => shares[i] % weights > 0)
            .Select(i => new Claim(i, Rank(planned[i], quotas[i]), shares[i] % weights))
            .OrderBy(claim => claim.Rank).ThenByDescending(claim => claim.Remainder)
            .ThenBy(claim => planned[claim.PlannedMaster].Name, StringComparer.Ordinal).ToList();
        // Masters are undecided if only their names would decide. This matters only for those that receive slots.
        var last = claims[extras - 1];
        var equal = last.Rank == NeedsMore
            ? claims.FindAll(claim => claim.Rank == NeedsMore && claim.Remainder == last.Remainder)
            : [];
        var decided = equal.Count == 0 ? extras : claims.IndexOf(equal[0]);
        foreach (var claim in claims.Take(decided))
            quotas[claim.PlannedMaster]++;
        return new SlotQuotas([.. quotas], [.. equal.Select(claim => claim.PlannedMaster)], extras - decided);
    }

    /// <summary>
    /// Orders claims: first a master that would have no slot, then one that has more than its rounded-down share, then
    /// one that needs more.
    /// </summary>
    private static int Rank(PlannedMaster master, int floor)
    {
        if (floor == 0)
            return WouldOwnNothing;

        return master.Owned.Count > floor ? HasSurplus : NeedsMore;
    }

    private sealed record Claim(int PlannedMaster, int Rank, long Remainder);
}

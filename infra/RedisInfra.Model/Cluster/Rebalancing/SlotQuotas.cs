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

    /// <summary>
    /// Distributes by largest remainder, but masters that own more than their rounded-down share come first, because
    /// each of them saves a move. Masters with equal remainders are decided later, when slots are assigned, so that no
    /// range must be split for one slot.
    /// </summary>
    public static SlotQuotas For(ImmutableArray<PlannedMaster> planned)
    {
        var weights = planned.Sum(master => (long)master.Weight);
        long[] shares = [.. planned.Select(master => (long)SlotRange.SlotCount * master.Weight)];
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

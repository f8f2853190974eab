namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Searches the best exchange between a fuller and an emptier master: the fuller one gives a run of slots, and may take
/// a lighter run in return.
/// </summary>
/// <param name="gap">The difference between the two masters in bytes. Passing on half of it makes them even.</param>
/// <param name="wanted">The bytes that should be passed on; at most half of the gap.</param>
/// <param name="slack">The difference in bytes below which masters count as even.</param>
/// <param name="slotPrice">The bytes that an exchange must gain for each slot by which it changes the counts.</param>
internal sealed class FillExchange(
    FillState state, int fuller, int emptier, long gap, long wanted, long slack, long slotPrice)
{
    /// <summary>The most bytes that may move to make the fill more even by one byte.</summary>
    private const int MaxMovedPerGained = 32;

    /// <summary>The number of the fuller master's largest slots that are tried in exchange for runs.</summary>
    private const int LargestSlots = 16;

    /// <summary>A single slot is preferred to runs if it has the wanted bytes divided by this number.</summary>
    private const int SingleSlotParts = 8;

    private readonly SlotRuns _offered = new(state, state.MovableOf(fuller), emptier);
    private readonly SlotRuns _inReturn = new(state, state.MovableOf(emptier), fuller);
    private (SlotRun Given, SlotRun Taken, long Worth) _best;

    private bool IsFound => _best.Worth > 0;

    /// <summary>Makes the best exchange of any numbers of slots. Returns false if none is worth its moves.</summary>
    public bool TryWithAnyCounts()
    {
        // Large slots go first and alone. A run from one to the next would take all empty slots in between along.
        foreach (var slot in _offered.OfLength(1))
        {
            if (slot.Bytes >= wanted / SingleSlotParts && slot.Bytes <= wanted + slack)
                Consider(slot, SlotRun.None);
        }

        if (IsFound)
            return Apply();

        foreach (var run in _offered.Around(wanted))
            Consider(run, SlotRun.None);
        var tooLarge = _offered.OfLength(1).Where(slot => slot.Bytes > wanted);
        foreach (var slot in tooLarge.OrderByDescending(slot => slot.Bytes).Take(LargestSlots))
        {
            foreach (var run in _inReturn.Around(slot.Bytes - wanted))
                Consider(slot, run);
        }

        return Apply();
    }

    /// <summary>Makes the best exchange that keeps all numbers of slots. Returns false if none is worth it.</summary>
    /// <param name="leaving">The slots that the fuller master owns today, and gives away in the plan so far.</param>
    public bool TryWithEqualCounts(IEnumerable<int> leaving)
    {
        // Slots that the fuller master keeps after all are searched on their own: they need no move and no room.
        var kept = new SlotRuns(state, state.MovableOf(emptier).Where(slot => state.IsFrom(slot, fuller)), fuller);
        ConsiderPairs(1, _inReturn);
        ConsiderPairs(1, kept);
        var detour = FindDetour(leaving);
        if (detour is not null)
        {
            var keptSlot = new SlotRuns(state, [detour.Kept], fuller).OfLength(1).Single();
            foreach (var slot in _offered.OfLength(1))
                Consider(slot, keptSlot);
        }

        var singleSlotsSuffice = _best.Given.Bytes - _best.Taken.Bytes >= wanted / SingleSlotParts && IsFound;
        for (var length = 2; !singleSlotsSuffice && length <= _offered.Count; length *= 2)
        {
            ConsiderPairs(length, _inReturn);
            ConsiderPairs(length, kept);
        }

        if (IsFound && _best.Taken.Slots[0] == detour?.Kept)
            state.Reassign([detour.Substitute], state.Owners[detour.Kept]);
        return Apply();
    }

    /// <summary>
    /// Finds a way to give a slot away without importing another, which a full master can't do: the fuller master keeps
    /// a small slot that was meant for a third master, and the third master gets a substitute from the emptier one.
    /// </summary>
    private Detour? FindDetour(IEnumerable<int> leaving)
    {
        if (Smallest(leaving) is not { } kept || Smallest(state.MovableOf(emptier)) is not { } substitute)
            return null;
        var third = state.Owners[kept];
        var hasRoom = state.HasRoom(third, state.ImportOf(substitute, third), state.ImportOf(kept, third));
        return third != emptier && hasRoom ? new Detour(kept, substitute) : null;

        int? Smallest(IEnumerable<int> slots) => state.Lightest(slots.Where(slot => state.BytesOf(slot) < slack / 2));
    }

    /// <summary>Considers each offered run with the two runs in return that come closest to the wanted bytes.</summary>
    private void ConsiderPairs(int length, SlotRuns inReturn)
    {
        SlotRun[] runs = [.. inReturn.OfLength(length)];
        long[] sizes = [.. runs.Select(run => run.Bytes)];
        Array.Sort(sizes, runs);
        foreach (var given in _offered.OfLength(length))
        {
            var found = Array.BinarySearch(sizes, given.Bytes - wanted);
            var above = found < 0 ? ~found : found;
            if (above < runs.Length)
                Consider(given, runs[above]);
            if (above > 0)
                Consider(given, runs[above - 1]);
        }
    }

    private void Consider(SlotRun given, SlotRun taken)
    {
        var passed = given.Bytes - taken.Bytes;
        var passedSlots = given.Slots.Count - taken.Slots.Count;
        var gained = Math.Min(wanted, Math.Min(passed, gap - passed)) - (slotPrice * Math.Abs(passedSlots));
        if (gained < slack / 2)
            return;

        var keepsASlot = passedSlots < state.SlotCountOf(fuller);
        var fits = state.HasRoom(emptier, given.Added, taken.Saved) && state.HasRoom(fuller, taken.Added, given.Saved);
        var moved = given.Added - given.Saved + taken.Added - taken.Saved;
        var worth = (gained * MaxMovedPerGained) - moved - passed;
        if (keepsASlot && fits && worth > _best.Worth)
            _best = (given, taken, worth);
    }

    private bool Apply()
    {
        if (!IsFound)
            return false;
        state.Reassign(_best.Given.Slots, emptier);
        state.Reassign(_best.Taken.Slots, fuller);
        return true;
    }

    private sealed record Detour(int Kept, int Substitute);
}

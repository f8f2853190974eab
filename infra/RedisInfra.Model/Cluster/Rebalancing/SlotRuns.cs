namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>Neighbouring slots that one master could pass on to another.</summary>
/// <param name="Slots">The slots; empty for a run that passes nothing on.</param>
/// <param name="Bytes">The memory of their keys.</param>
/// <param name="Added">What the receiver would have to import; nothing for slots that it owns today.</param>
/// <param name="Saved">What the giver would no longer have to import.</param>
internal readonly record struct SlotRun(ArraySegment<int> Slots, long Bytes, long Added, long Saved)
{
    public static SlotRun None { get; } = new(ArraySegment<int>.Empty, 0, 0, 0);
}

/// <summary>The runs in a list of slots. Sums up to each position give the sums of any run at once.</summary>
internal sealed class SlotRuns
{
    private const int StartsPerLength = 2;

    private readonly int[] _slots;
    private readonly (long Bytes, long Added, long Saved)[] _before;

    /// <param name="slots">The slots, in ascending order.</param>
    /// <param name="receiver">The master that would get them.</param>
    public SlotRuns(FillState state, IEnumerable<int> slots, int receiver)
    {
        _slots = [.. slots];
        _before = new (long, long, long)[_slots.Length + 1];
        for (var i = 0; i < _slots.Length; i++)
        {
            var slot = _slots[i];
            _before[i + 1] = (
                _before[i].Bytes + state.BytesOf(slot),
                _before[i].Added + state.ImportOf(slot, receiver),
                _before[i].Saved + state.ImportOf(slot, state.Owners[slot]));
        }
    }

    public int Count => _slots.Length;

    /// <summary>Runs of one length. Long runs that nearly overlap are left out, because they hardly differ.</summary>
    public IEnumerable<SlotRun> OfLength(int length)
    {
        for (var first = 0; first + length <= Count; first += Math.Max(1, length / StartsPerLength))
            yield return Between(first, first + length);
    }

    /// <summary>From each slot on, the shortest run that has so many bytes, and the longest that has fewer.</summary>
    public IEnumerable<SlotRun> Around(long bytes)
    {
        var end = 0;
        for (var first = 0; first < Count; first++)
        {
            end = Math.Max(end, first + 1);
            while (end < Count && _before[end].Bytes - _before[first].Bytes < bytes)
                end++;
            yield return Between(first, end);
            if (end > first + 1)
                yield return Between(first, end - 1);
        }
    }

    private SlotRun Between(int first, int end) => new(
        new ArraySegment<int>(_slots, first, end - first),
        _before[end].Bytes - _before[first].Bytes,
        _before[end].Added - _before[first].Added,
        _before[end].Saved - _before[first].Saved);
}

using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Chooses the slots that leave a source, as a window over the source's slots that may wrap around the end. One pass
/// finds the cheapest window. The cost is the bytes in the window, plus a price for each slot range that the move adds,
/// minus that price for each range that it removes.
/// </summary>
internal sealed class SlotChoice
{
    private readonly SlotMap _map;
    private readonly int[] _slots;
    private readonly long[] _bytesBefore;
    private readonly long[] _joinsBefore;

    private SlotChoice(SlotMap map, bool[] takes, SlotSet owned, ReadOnlySpan<long> bytes)
    {
        _map = map;
        _slots = [.. owned];
        _bytesBefore = new long[_slots.Length + 1];
        _joinsBefore = new long[_slots.Length + 1];
        for (var i = 0; i < _slots.Length; i++)
        {
            _bytesBefore[i + 1] = _bytesBefore[i] + bytes[_slots[i]];
            _joinsBefore[i + 1] = _joinsBefore[i] + Joins(takes, _slots[i]);
        }
    }

    /// <summary>The slots that leave.</summary>
    /// <param name="map">The current owners.</param>
    /// <param name="takes">Whether each master will get slots.</param>
    /// <param name="owned">The source's slots.</param>
    /// <param name="bytes">The cost of moving each of the 16384 slots.</param>
    /// <param name="count">Number of slots that leave.</param>
    public static IEnumerable<int> Leaving(
        SlotMap map, bool[] takes, SlotSet owned, ReadOnlySpan<long> bytes, int count)
    {
        if (count == owned.Count)
            return owned;
        var choice = new SlotChoice(map, takes, owned, bytes);
        var first = choice.Best(count);
        return Enumerable.Range(first, count).Select(at => choice._slots[at % choice._slots.Length]);
    }

    private int Best(int count)
    {
        var average = _bytesBefore[^1] / _slots.Length * count;
        var price = Math.Max(RebalanceDefaults.RangePriceBytes, average / RebalanceDefaults.RangePriceParts);
        var best = 0;
        var lowest = long.MaxValue;
        for (var first = 0; first < _slots.Length; first++)
        {
            var end = first + count;
            var ranges = Splits(first) + Splits(end % _slots.Length) - Within(_joinsBefore, first, end);
            var cost = Within(_bytesBefore, first, end) + price * ranges;
            if (cost < lowest)
            {
                best = first;
                lowest = cost;
            }
        }
        return best;
    }

    /// <summary>1 if the window splits a range before the slot at <paramref name="at"/>.</summary>
    private int Splits(int at) => at > 0 && _slots[at - 1] + 1 == _slots[at] ? 1 : 0;

    /// <summary>Number of neighbours of this slot whose owner may take it.</summary>
    private int Joins(bool[] takes, int slot) => (Takes(takes, slot - 1) ? 1 : 0) + (Takes(takes, slot + 1) ? 1 : 0);

    private bool Takes(bool[] takes, int slot)
    {
        var owner = _map[slot];
        return owner != SlotMap.Nobody && takes[owner];
    }

    /// <summary>The sum over a window, from the sums before each position. The window may wrap around.</summary>
    private long Within(long[] before, int first, int end) => end <= _slots.Length
        ? before[end] - before[first]
        : before[^1] - before[first] + before[end - _slots.Length];
}

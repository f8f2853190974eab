using System.Collections;

namespace RedisInfra.Redis.Slots;

/// <summary>An immutable set of hash slots with set algebra. Its text form lists ranges: <c>0-5460,10923</c>.</summary>
public sealed class SlotSet : IEquatable<SlotSet>, IEnumerable<int>
{
    /// <summary>
    /// The first slot of each range and the slot after its last slot, in order. A bitmap would take 2 KiB for each line
    /// of each member's CLUSTER NODES.
    /// </summary>
    private readonly int[] _edges;

    private SlotSet(int[] edges)
    {
        _edges = edges;
        for (var i = 0; i < edges.Length; i += 2)
            Count += edges[i + 1] - edges[i];
    }

    /// <summary>No slot.</summary>
    public static SlotSet Empty { get; } = new([]);

    /// <summary>All 16384 slots.</summary>
    public static SlotSet All { get; } = FromRanges(new SlotRange(0, SlotRange.SlotCount - 1));

    public int Count { get; }

    public bool IsEmpty => Count == 0;

    /// <summary>The set's slots as the fewest ranges, in order.</summary>
    public IEnumerable<SlotRange> Ranges
    {
        get
        {
            for (var i = 0; i < _edges.Length; i += 2)
                yield return new SlotRange(_edges[i], _edges[i + 1] - 1);
        }
    }

    /// <summary>The slots of <paramref name="ranges"/>; they may overlap.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A range isn't valid.</exception>
    public static SlotSet FromRanges(params IEnumerable<SlotRange> ranges)
    {
        var edges = new List<int>();
        foreach (var range in ranges)
        {
            if (!range.IsValid)
                throw new ArgumentOutOfRangeException(nameof(ranges), $"{range} is not a range of slots");
            Add(edges, range.First, range.Last + 1);
        }
        return new SlotSet([.. edges]);
    }

    /// <summary>The given slots.</summary>
    public static SlotSet FromSlots(params IEnumerable<int> slots) =>
        FromRanges(slots.Select(slot => new SlotRange(slot, slot)));

    /// <summary>Reads <c>0-5460,10923</c>; spaces separate as commas do; an empty text is the empty set.</summary>
    /// <exception cref="FormatException">A part isn't a slot range.</exception>
    public static SlotSet Parse(string text) =>
        FromRanges(text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries).Select(SlotRange.Parse));

    /// <summary>Whether the set contains <paramref name="slot"/>.</summary>
    public bool Contains(int slot) => int.IsOddInteger(EdgesUpTo(Array.BinarySearch(_edges, slot)));

    /// <summary>Slots in either set.</summary>
    public SlotSet Union(SlotSet other) => Combine(other, (a, b) => a || b);

    /// <summary>Slots in both sets.</summary>
    public SlotSet Intersect(SlotSet other) => Combine(other, (a, b) => a && b);

    /// <summary>Slots of this set that aren't in the other.</summary>
    public SlotSet Except(SlotSet other) => Combine(other, (a, b) => a && !b);

    /// <summary>Whether the sets share a slot.</summary>
    public bool Overlaps(SlotSet other) => !Intersect(other).IsEmpty;

    /// <inheritdoc/>
    public bool Equals(SlotSet? other) => ReferenceEquals(this, other)
        || (other is not null && Count == other.Count && _edges.AsSpan().SequenceEqual(other._edges));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as SlotSet);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = new HashCode();
        foreach (var edge in _edges)
            hash.Add(edge);
        return hash.ToHashCode();
    }

    /// <inheritdoc/>
    public IEnumerator<int> GetEnumerator()
    {
        foreach (var range in Ranges)
        {
            for (var slot = range.First; slot <= range.Last; slot++)
                yield return slot;
        }
    }

    /// <summary>The set's ranges, joined by commas.</summary>
    public override string ToString() => string.Join(',', Ranges);

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>The number of edges up to a slot, from a binary search for it. It is odd inside of a range.</summary>
    private static int EdgesUpTo(int found) => found >= 0 ? found + 1 : ~found;

    /// <summary>A range replaces the edges that it touches. Its own edges only count outside of other ranges.</summary>
    private static void Add(List<int> edges, int first, int end)
    {
        var from = EdgesUpTo(edges.BinarySearch(first - 1));
        var to = EdgesUpTo(edges.BinarySearch(end));
        edges.RemoveRange(from, to - from);
        if (int.IsEvenInteger(to))
            edges.Insert(from, end);
        if (int.IsEvenInteger(from))
            edges.Insert(from, first);
    }

    /// <summary>Walks through the edges of both sets in order. An odd index means "inside of a range".</summary>
    private SlotSet Combine(SlotSet other, Func<bool, bool, bool> isIncluded)
    {
        var edges = new List<int>();
        var left = 0;
        var right = 0;
        while (left < _edges.Length || right < other._edges.Length)
        {
            var leftEdge = left < _edges.Length ? _edges[left] : int.MaxValue;
            var rightEdge = right < other._edges.Length ? other._edges[right] : int.MaxValue;
            var edge = Math.Min(leftEdge, rightEdge);
            if (leftEdge == edge)
                left++;
            if (rightEdge == edge)
                right++;

            var wasInside = int.IsOddInteger(edges.Count);
            if (isIncluded(int.IsOddInteger(left), int.IsOddInteger(right)) != wasInside)
                edges.Add(edge);
        }
        return new SlotSet([.. edges]);
    }
}

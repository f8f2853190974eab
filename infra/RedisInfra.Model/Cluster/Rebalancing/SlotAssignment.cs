using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Chooses the new owners of moved slots. A run of slots goes to the owner of a neighbouring range that needs slots,
/// starting at that range, so that ranges grow instead of multiply; the rest goes to the masters that need most.
/// </summary>
internal sealed class SlotAssignment
{
    private readonly ImmutableArray<PlannedMaster> _planned;
    private readonly int[] _needed;
    private readonly HashSet<int> _undecided;
    private readonly int[] _to = new int[SlotRange.SlotCount];
    private readonly List<Gap> _gaps = [];
    private readonly List<int>[] _gapsBeside;
    private readonly Queue<int> _toExamine = [];
    private int _extras;

    private SlotAssignment(
        ImmutableArray<PlannedMaster> planned, SlotQuotas quotas, SlotMap map, ReadOnlySpan<bool> leaves)
    {
        _planned = planned;
        _needed = [.. planned.Select((master, i) => Math.Max(0, quotas.Counts[i] - master.Owned.Count))];
        _undecided = [.. quotas.Undecided];
        _extras = quotas.Extras;
        _gapsBeside = [.. planned.Select(_ => new List<int>())];
        Array.Fill(_to, SlotMap.Nobody);
        for (var slot = 0; slot < SlotRange.SlotCount; slot++)
        {
            if (!leaves[slot])
                continue;
            var first = slot;
            while (slot + 1 < SlotRange.SlotCount && leaves[slot + 1])
                slot++;
            AddGap(new Gap(first, slot, map[first - 1], map[slot + 1]));
        }
    }

    /// <summary>The new owner of each moved slot; <see cref="SlotMap.Nobody"/> for the others.</summary>
    public IReadOnlyList<int> To => _to;

    /// <summary>Number of runs of slots that were examined; a test limits it.</summary>
    public int Looks { get; private set; }

    public static SlotAssignment Compute(
        ImmutableArray<PlannedMaster> planned, SlotQuotas quotas, SlotMap map, ReadOnlySpan<bool> leaves)
    {
        var assignment = new SlotAssignment(planned, quotas, map, leaves);
        assignment.ToNeighbours();
        assignment.ExtrasToNeighbours();
        assignment.ToTheNeediest();
        return assignment;
    }

    private void AddGap(Gap gap)
    {
        var number = _gaps.Count;
        _gaps.Add(gap);
        _toExamine.Enqueue(number);
        if (gap.Left != SlotMap.Nobody)
            _gapsBeside[gap.Left].Add(number);
        if (gap.Right != SlotMap.Nobody && gap.Right != gap.Left)
            _gapsBeside[gap.Right].Add(number);
    }

    /// <summary>
    /// Gives gaps to the owners of neighbouring slots. Gaps that only one neighbour can take come first, because they
    /// limit what else that neighbour can take. A gap is only examined again when a neighbour has reached its quota, so
    /// twice at most.
    /// </summary>
    private void ToNeighbours()
    {
        for (var next = 0; next < _gaps.Count; next++)
        {
            ToOnlyNeighbours();
            var gap = _gaps[next];
            if (!CanTake(gap.Left, gap) || !CanTake(gap.Right, gap))
                continue;
            var fromLeft = _needed[gap.Left] >= _needed[gap.Right];
            Take(gap, fromLeft ? gap.Left : gap.Right, fromLeft);
            _toExamine.Enqueue(next);
        }
        ToOnlyNeighbours();
    }

    private void ToOnlyNeighbours()
    {
        while (_toExamine.TryDequeue(out var number))
        {
            Looks++;
            var gap = _gaps[number];
            var left = CanTake(gap.Left, gap);
            var right = CanTake(gap.Right, gap);
            if (left && (!right || gap.Left == gap.Right))
                Take(gap, gap.Left, fromLeft: true);
            else if (right && !left)
                Take(gap, gap.Right, fromLeft: false);
        }
    }

    private bool CanTake(int master, Gap gap)
    {
        if (master == SlotMap.Nobody || gap.Count <= 0)
            return false;

        return _needed[master] > 0 || (gap.Count == 1 && MayHaveExtra(master));
    }

    private bool MayHaveExtra(int master) => _extras > 0 && _undecided.Contains(master);

    private void Take(Gap gap, int master, bool fromLeft)
    {
        // Take one slot more if that avoids a range of a single slot.
        if (gap.Count == _needed[master] + 1 && MayHaveExtra(master))
            GiveExtra(master);
        var count = Math.Min(gap.Count, _needed[master]);
        var first = fromLeft ? gap.First : gap.Last - count + 1;
        Give(master, first, count);
        if (fromLeft)
            gap.First += count;
        else
            gap.Last -= count;
        if (_needed[master] > 0)
            return;
        foreach (var beside in _gapsBeside[master])
            _toExamine.Enqueue(beside);
    }

    private void GiveExtra(int master)
    {
        _undecided.Remove(master);
        _extras--;
        _needed[master]++;
    }

    /// <summary>Gives the surplus slots to neighbours, where they don't create a range.</summary>
    private void ExtrasToNeighbours()
    {
        foreach (var gap in _gaps)
        {
            foreach (var master in new[] { gap.Left, gap.Right })
            {
                if (master == SlotMap.Nobody || gap.Count == 0 || !MayHaveExtra(master))
                    continue;
                GiveExtra(master);
                Take(gap, master, fromLeft: master == gap.Left);
            }
        }
    }

    private void ToTheNeediest()
    {
        int[] byName = [.. Enumerable.Range(0, _planned.Length)
            .OrderBy(master => _planned[master].Name, StringComparer.Ordinal)];
        var ranks = new int[byName.Length];
        for (var rank = 0; rank < byName.Length; rank++)
            ranks[byName[rank]] = rank;
        var needy = new PriorityQueue<int, (int Lacks, int Rank)>();
        foreach (var master in byName.Where(master => _needed[master] > 0))
            Enqueue(master);
        foreach (var gap in _gaps)
        {
            while (gap.Count > 0)
            {
                Looks++;
                if (!needy.TryDequeue(out var master, out _))
                {
                    // Only surplus slots are left.
                    master = byName.First(MayHaveExtra);
                    GiveExtra(master);
                }
                Take(gap, master, fromLeft: true);
                if (_needed[master] > 0)
                    Enqueue(master);
            }
        }

        void Enqueue(int master) => needy.Enqueue(master, (-_needed[master], ranks[master]));
    }

    private void Give(int master, int first, int count)
    {
        Array.Fill(_to, master, first, count);
        _needed[master] -= count;
    }

    /// <summary>A run of moved slots, and the owners of the slots beside it that stay.</summary>
    private sealed class Gap(int first, int last, int left, int right)
    {
        public int First { get; set; } = first;

        public int Last { get; set; } = last;

        public int Left { get; } = left;

        public int Right { get; } = right;

        public int Count => Last - First + 1;
    }
}

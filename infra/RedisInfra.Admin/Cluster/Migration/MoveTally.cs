using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Counts moved and remaining slots and keys, for progress and the result, and to detect that a move is stuck.
/// </summary>
internal sealed class MoveTally(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly List<SlotMove> _done = [];
    private long _lastStep = time.GetTimestamp();
    private long? _start;
    private int _slotsTotal;
    private long _keysTotal;
    private int _slotsDone;
    private long _keysDone;

    /// <summary>Whether anything was changed at a member.</summary>
    public bool IsTouched { get; private set; }

    /// <summary>Number of slots that an earlier run had left open.</summary>
    public int Resumed { get; private set; }

    /// <summary>The present reason for waiting, for the message if it takes too long.</summary>
    public string? WaitReason { get; set; }

    /// <summary>Time since the last progress.</summary>
    public TimeSpan Idle
    {
        get
        {
            lock (_lock)
                return time.GetElapsedTime(_lastStep);
        }
    }

    /// <summary>Adds a plan to the totals.</summary>
    public void Plan(int slots, long keys)
    {
        lock (_lock)
        {
            _start ??= time.GetTimestamp();
            _slotsTotal = _slotsDone + slots;
            _keysTotal = _keysDone + keys;
        }
    }

    public void Touch()
    {
        lock (_lock)
            IsTouched = true;
    }

    /// <summary>Records progress other than moved keys or slots, so that the move doesn't count as stalled.</summary>
    public void Step()
    {
        lock (_lock)
            _lastStep = time.GetTimestamp();
    }

    public void Keys(long keys)
    {
        if (keys == 0)
            return;
        lock (_lock)
        {
            _keysDone += keys;
            _lastStep = time.GetTimestamp();
        }
    }

    public void Slots(Member from, Member to, IEnumerable<int> slots, long keys, long bytes, bool isResumed)
    {
        lock (_lock)
        {
            var set = SlotSet.FromSlots(slots);
            _slotsDone += set.Count;
            if (isResumed)
                Resumed += set.Count;
            var index = _done.FindIndex(move => move.From.Name == from.Name && move.To.Name == to.Name);
            var before = index < 0 ? new SlotMove(from, to, SlotSet.Empty, 0, 0, "moved") : _done[index];
            var after = before with
            {
                Slots = before.Slots.Union(set),
                Keys = before.Keys + keys,
                Bytes = before.Bytes + bytes,
            };
            if (index < 0)
                _done.Add(after);
            else
                _done[index] = after;
            _lastStep = time.GetTimestamp();
        }
    }

    /// <summary>The moves so far, one for each pair of masters.</summary>
    public ImmutableArray<SlotMove> Done()
    {
        lock (_lock)
            return [.. _done];
    }

    /// <summary>The progress, or null if nothing has started.</summary>
    public MoveProgress? Progress()
    {
        lock (_lock)
        {
            if (_start is not { } start)
                return null;
            var elapsed = time.GetElapsedTime(start);
            // The planned number is an estimate: clients add and delete keys.
            var keysTotal = Math.Max(_keysTotal, _keysDone);
            return new MoveProgress(
                _slotsDone, Math.Max(_slotsTotal, _slotsDone), _keysDone, elapsed, Left(elapsed, keysTotal));
        }
    }

    /// <summary>Estimates the remaining time. Empty slots take time, too: each counts as a few keys.</summary>
    private TimeSpan? Left(TimeSpan elapsed, long keysTotal)
    {
        const double KeysPerSlot = 20;
        var done = _keysDone + (_slotsDone * KeysPerSlot);
        var total = keysTotal + (Math.Max(_slotsTotal, _slotsDone) * KeysPerSlot);
        return done <= 0 || elapsed <= TimeSpan.Zero ? null : elapsed * ((total - done) / done);
    }
}

/// <summary>The progress of a move of slots.</summary>
/// <param name="SlotsDone">Slots that have moved.</param>
/// <param name="SlotsTotal">All slots to move.</param>
/// <param name="KeysDone">Keys that have moved.</param>
/// <param name="Elapsed">Time since the first slot.</param>
/// <param name="Left">Estimated remaining time, or null if unknown.</param>
public sealed record MoveProgress(int SlotsDone, int SlotsTotal, long KeysDone, TimeSpan Elapsed, TimeSpan? Left)
{
    /// <summary>Average number of keys per second.</summary>
    public double KeysPerSecond => Elapsed > TimeSpan.Zero ? KeysDone / Elapsed.TotalSeconds : 0;
}

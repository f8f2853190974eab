using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The planned owner of each slot while a plan is improved, and the sums for each master.</summary>
internal sealed class FillState
{
    private readonly SlotMap _today;
    private readonly ClusterLoad _load;
    private readonly long[] _costs;
    private readonly int[] _owners;
    private readonly List<int>[] _slots;
    private readonly long[] _fill;
    private readonly long[] _roomLeft;

    /// <summary>
    /// The slot that each master keeps in any case; null for a new or leaving master. Redis makes a master a replica if
    /// it gives all of its slots to a new master, even if it would get other slots in a later stage.
    /// </summary>
    private readonly int?[] _anchors;

    /// <param name="today">The present owners.</param>
    /// <param name="owners">The planned owner of each slot so far.</param>
    /// <param name="costs">The <see cref="KeySizeRules.Costs"/>, which mark the slots that can't move.</param>
    public FillState(RebalanceInput input, ClusterLoad load, SlotMap today, IEnumerable<int> owners, long[] costs)
    {
        _today = today;
        _load = load;
        _costs = costs;
        _owners = [.. owners];
        _slots = [.. input.PlannedMasters.Select(_ => new List<int>())];
        _fill = new long[_slots.Length];
        _roomLeft = [.. input.PlannedMasters.Select(master => load.Memory.TryGetValue(master.Name, out var use)
            ? use.Room()
            : MemoryUse.UnlimitedRoom)];
        for (var slot = 0; slot < SlotRange.SlotCount; slot++)
            Add(slot, _owners[slot]);
        _anchors = [.. _slots.Select((slots, master) => Lightest(slots.Where(slot => IsFrom(slot, master))))];
    }

    public IReadOnlyList<int> Owners => _owners;

    public long BytesOf(int slot) => _load.Slots[slot].Bytes;

    public long FillOf(int master) => _fill[master];

    public int SlotCountOf(int master) => _slots[master].Count;

    /// <summary>
    /// The bytes that a master must import to own a slot. An empty slot counts as one byte, because a full master may
    /// not receive any slot.
    /// </summary>
    public long ImportOf(int slot, int master) =>
        IsFrom(slot, master) ? 0 : BytesOf(slot) + _load.Slots[slot].OverheadBytes + 1;

    /// <summary>Whether a master can import more. Slots that it gives away may leave too late to count.</summary>
    public bool HasRoom(int master, long added, long saved) => added == 0 || added - saved < _roomLeft[master];

    /// <summary>The planned slots of a master, without those that can't move.</summary>
    public IEnumerable<int> MovableOf(int master) =>
        _slots[master].Where(slot => _costs[slot] != RebalanceDefaults.TooBigBytes && slot != _anchors[master]);

    /// <summary>The slot with the fewest bytes; null if there are no slots.</summary>
    public int? Lightest(IEnumerable<int> slots) => slots.Cast<int?>().MinBy(slot => BytesOf(slot!.Value));

    /// <summary>Whether a master owns a slot today.</summary>
    public bool IsFrom(int slot, int master) => _today[slot] == master;

    public void Reassign(IReadOnlyCollection<int> slots, int master)
    {
        if (slots.Count == 0)
            return;
        var previous = _owners[slots.First()];
        if (previous == master)
            return;
        foreach (var slot in slots)
        {
            _fill[previous] -= BytesOf(slot);
            _roomLeft[previous] += ImportOf(slot, previous);
            Add(slot, master);
        }

        _slots[previous].RemoveAll(slot => _owners[slot] != previous);
        _slots[master].Sort();
    }

    private void Add(int slot, int master)
    {
        _owners[slot] = master;
        _slots[master].Add(slot);
        _fill[master] += BytesOf(slot);
        _roomLeft[master] -= ImportOf(slot, master);
    }
}

using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Chooses the number of slots in a window: as many as allowed, but no more than can be moved quickly, because commands
/// with several keys may be refused while a slot is open. Pure.
/// </summary>
internal static class SlotWindows
{
    private const double MaxOpenSeconds = 0.5;

    /// <summary>
    /// Orders the slots. If a master without slots dies, no replica is elected and the keys copied to that master are
    /// lost. So such a master first gets a single slot: the slot with the fewest keys (hazard 7).
    /// </summary>
    public static Queue<int> Order(SlotSet slots, ClusterLoad load, bool destinationHasNoSlots)
    {
        if (!destinationHasNoSlots || slots.IsEmpty)
            return new Queue<int>(slots);
        var smallest = slots.MinBy(slot => load.Slots[slot].Keys);
        return new Queue<int>(slots.Where(slot => slot != smallest).Prepend(smallest));
    }

    /// <summary>
    /// Removes the slots of the next window from the front of <paramref name="slots"/>; at least one slot.
    /// </summary>
    public static List<int> Take(
        Queue<int> slots, ClusterLoad load, int maxSlots, double keysPerSecond)
    {
        var window = new List<int>();
        var room = keysPerSecond * MaxOpenSeconds;
        while (window.Count < maxSlots && slots.TryPeek(out var next))
        {
            room -= load.Slots[next].Keys;
            if (window.Count > 0 && room < 0)
                break;
            window.Add(slots.Dequeue());
        }
        return window;
    }
}

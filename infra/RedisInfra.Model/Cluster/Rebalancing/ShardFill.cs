using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The data of a shard before and after a plan. Bytes are estimated from a sample of the keys.</summary>
/// <param name="Master">The name of the shard's master.</param>
/// <param name="SlotsBefore">The number of its slots today.</param>
/// <param name="SlotsAfter">The number of its slots after the plan.</param>
/// <param name="BytesBefore">The memory of its keys today.</param>
/// <param name="BytesAfter">The memory of its keys after the plan.</param>
/// <param name="MaxBytes">Its maxmemory in bytes; 0 if it has none, or if that isn't known.</param>
public sealed record ShardFill(
    string Master, int SlotsBefore, int SlotsAfter, long BytesBefore, long BytesAfter, long MaxBytes)
{
    /// <summary>The fill of each planned master, in their order.</summary>
    /// <param name="owners">The planned owner of each slot.</param>
    internal static ImmutableArray<ShardFill> Of(RebalanceInput input, ClusterLoad load, IReadOnlyList<int> owners)
    {
        var slots = new int[input.PlannedMasters.Length];
        var bytes = new long[slots.Length];
        for (var slot = 0; slot < SlotRange.SlotCount; slot++)
        {
            slots[owners[slot]]++;
            bytes[owners[slot]] += load.Slots[slot].Bytes;
        }

        // A shard that doesn't exist yet will be configured like the others.
        var usualMax = load.Memory.Values.Select(use => use.MaxBytes).DefaultIfEmpty().Max();
        return
        [
            .. input.PlannedMasters.Select((master, i) => new ShardFill(
                master.Name, master.Owned.Count, slots[i], load.LoadOf(master.Owned).Bytes, bytes[i],
                load.Memory.GetValueOrDefault(master.Name)?.MaxBytes ?? usualMax)),
        ];
    }
}

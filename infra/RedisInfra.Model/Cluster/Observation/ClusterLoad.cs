using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The data in a cluster's slots and the memory of its masters, measured for planning a move.</summary>
/// <param name="Slots">One entry for each of the 16384 slots.</param>
/// <param name="Memory">The memory of each master that answered, by member's name.</param>
/// <param name="BigKeys">The biggest keys that were found.</param>
public sealed record ClusterLoad(
    ImmutableArray<SlotLoad> Slots, ImmutableDictionary<string, MemoryUse> Memory, ImmutableArray<BigKey> BigKeys)
{
    /// <summary>No data, or nothing known.</summary>
    public static ClusterLoad Empty { get; } = new(
        [.. Enumerable.Repeat(default(SlotLoad), SlotRange.SlotCount)],
        ImmutableDictionary<string, MemoryUse>.Empty, []);

    /// <summary>What fills each large slot, for messages: "key orders:all", or "hash tag {eu}".</summary>
    public ImmutableDictionary<int, string> MainContents { get; init; } = ImmutableDictionary<int, string>.Empty;

    /// <summary>
    /// For masters whose sample leaves much of their memory unexplained: those bytes. They are included in the slots,
    /// in proportion to the keys that weren't measured.
    /// </summary>
    public ImmutableDictionary<string, long> UnlocatedBytes { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>The number of search indexes of each master that answered.</summary>
    public ImmutableDictionary<string, long> Indexes { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>The sum over some slots.</summary>
    public SlotLoad LoadOf(SlotSet slots)
    {
        long keys = 0;
        long bytes = 0;
        foreach (var slot in slots)
        {
            keys += Slots[slot].Keys;
            bytes += Slots[slot].Bytes;
        }
        return new SlotLoad(keys, bytes);
    }
}

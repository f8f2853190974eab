using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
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

/// <summary>The data of one slot at its owner.</summary>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Their MEMORY USAGE in bytes, estimated from a sample.</param>
public readonly record struct SlotLoad(long Keys, long Bytes)
{
    /// <summary>The memory that the owner needs for the slot beyond its keys, mostly for hash tables.</summary>
    public long OverheadBytes { get; init; }
}

/// <summary>A key so big that moving it may block both nodes for long.</summary>
/// <param name="Member">The name of the member that holds it.</param>
/// <param name="Slot">The key's slot.</param>
/// <param name="Name">The key's name, shortened and with unprintable bytes escaped.</param>
/// <param name="Bytes">The key's memory in bytes.</param>
public sealed record BigKey(string Member, int Slot, string Name, long Bytes)
{
    /// <summary>The refusal to move it between servers that have room for at most <paramref name="limit"/> bytes.
    /// </summary>
    public Diagnostic Outsized(string where, long limit) => ServerErrors.KeyTooLargeForMemory.At(
        where,
        $"The key {Name} at {Member} takes {Amounts.Bytes(Bytes)} and must move.",
        cause: $"These servers have room to move {Amounts.Bytes(limit)} at once, and a larger key could get one of "
            + "them killed.");
}

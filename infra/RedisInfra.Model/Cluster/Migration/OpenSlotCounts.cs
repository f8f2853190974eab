using System.Collections.Immutable;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>The number of keys that each master holds of each open slot: <c>CLUSTER COUNTKEYSINSLOT</c>.</summary>
/// <param name="Keys">Number of keys by member's name and slot. A missing pair wasn't asked for or wasn't
/// answered.</param>
public sealed record OpenSlotCounts(ImmutableDictionary<(string Member, int Slot), long> Keys)
{
    /// <summary>No counts.</summary>
    public static OpenSlotCounts None { get; } = new(ImmutableDictionary<(string, int), long>.Empty);

    /// <summary>
    /// The masters that haven't received a key by MIGRATE since they started. Any keys that they have in slots of other
    /// masters were loaded from disk.
    /// </summary>
    public ImmutableHashSet<string> FromDisk { get; init; } = [];

    /// <summary>The counts without masters that only have copies of the owner's keys.</summary>
    public OpenSlotCounts Without(IEnumerable<OpenSlotBystander> repeating) => this with
    {
        Keys = Keys.SetItems(repeating.Select(copy => KeyValuePair.Create((copy.Member.Name, copy.Slot), 0L))),
    };

    /// <summary>The number of keys that a member holds of a slot, or null if unknown.</summary>
    public long? KeysAt(string member, int slot) => Keys.TryGetValue((member, slot), out var count) ? count : null;
}

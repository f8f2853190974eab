using System.Runtime.CompilerServices;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>A key that a member holds.</summary>
/// <param name="Slot">Its slot.</param>
/// <param name="Name">Its name.</param>
internal readonly record struct HeldKey(int Slot, ReadOnlyMemory<byte> Name);

/// <summary>
/// Finds keys of slots that a member neither owns nor imports. A replica has such keys if it was promoted before it
/// learned of its master's move, and so does a member that lost its last second of writes in a crash. No client reads
/// the keys there. If the slot's owner has the key too, the copy is outdated, because all writes since the move went to
/// the owner. If the owner lacks the key, there is no way to know whether it was deleted, or whether this is the last
/// copy.
/// </summary>
internal static class Leftovers
{
    /// <summary>The limit up to which keys are compared one by one.</summary>
    public const int MaxKeys = 10_000;

    private const int KeysAtOnce = 500;
    private const int SlotsAtOnce = 1024;

    /// <summary>Lists a member's keys of some slots; stops soon after <see cref="MaxKeys"/>.</summary>
    public static async Task<List<HeldKey>> ListAsync(
        INodes nodes, Member member, IEnumerable<int> slots, CancellationToken cancellationToken)
    {
        var keys = new List<HeldKey>();
        foreach (var batch in slots.Chunk(SlotsAtOnce))
        {
            var counts = await nodes.ExecuteAsync(
                member, [.. batch.Select(SlotCommands.CountKeys)], cancellationToken);
            var filled = batch.Where((_, i) => counts[i].Integer > 0).ToList();
            if (filled.Count == 0)
                continue;
            var lists = await nodes.ExecuteAsync(
                member, [.. filled.Select(slot => SlotCommands.ListKeys(slot, MaxKeys + 1))], cancellationToken);
            for (var i = 0; i < filled.Count; i++)
                keys.AddRange(lists[i].Items.Select(key => new HeldKey(filled[i], key.Bytes)));
            if (keys.Count > MaxKeys)
                break;
        }
        return keys;
    }

    /// <summary>
    /// Finds the slots for which the owner has every key that the member holds, and returns each with the member's
    /// keys.
    /// </summary>
    /// <param name="owner">The owner of the slots.</param>
    /// <param name="slots">
    /// The slots, each with the member's number of keys. Slots with too many keys are left out.
    /// </param>
    public static async IAsyncEnumerable<(int Slot, IEnumerable<HeldKey> Keys)> CopiesAsync(
        INodes nodes, Member member, Member owner, IEnumerable<(int Slot, long Keys)> slots,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var batch in SplitIntoBatches(slots))
        {
            var lists = await nodes.ExecuteAsync(
                member, [.. batch.Select(slot => SlotCommands.ListKeys(slot, MaxKeys + 1))], cancellationToken);
            var keys = batch.Zip(lists, (slot, list) => list.Items.Select(key => new HeldKey(slot, key.Bytes)))
                .SelectMany(keysOfSlot => keysOfSlot)
                .ToList();
            var missing = (await MissingAsync(nodes, owner, keys, cancellationToken)).ToLookup(key => key.Slot);
            var held = keys.ToLookup(key => key.Slot);
            foreach (var slot in batch.Where(slot => !missing.Contains(slot)))
            {
                if (held[slot].Count() <= MaxKeys)
                    yield return (slot, held[slot]);
            }
        }
    }

    /// <summary>Returns the keys that the owner of their slot lacks, or doesn't report.</summary>
    public static async Task<List<HeldKey>> MissingAsync(
        INodes nodes, Member owner, IEnumerable<HeldKey> keys, CancellationToken cancellationToken)
    {
        var missing = new List<HeldKey>();
        foreach (var batch in keys.Chunk(KeysAtOnce))
        {
            var replies = await nodes.SendAsync(owner,
                [.. batch.Select(key => SlotCommands.Exists(key.Name))], default, cancellationToken);
            missing.AddRange(batch.Where((_, i) => replies[i].IsError || replies[i].Integer == 0));
        }
        return missing;
    }

    /// <summary>Groups slots so that each batch has about <see cref="MaxKeys"/> keys.</summary>
    private static IEnumerable<IEnumerable<int>> SplitIntoBatches(IEnumerable<(int Slot, long Keys)> slots)
    {
        var numbered = new List<(long Batch, int Slot)>();
        var total = 0L;
        foreach (var (slot, keys) in slots.Where(entry => entry.Keys <= MaxKeys))
        {
            total += keys;
            numbered.Add((total / MaxKeys, slot));
        }

        return numbered.GroupBy(entry => entry.Batch, entry => entry.Slot);
    }
}

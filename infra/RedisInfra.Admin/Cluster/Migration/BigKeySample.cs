using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Measures a few keys of slots that are about to move.</summary>
internal static class BigKeySample
{
    private const int KeysPerSlot = 4;

    /// <summary>The sizes of a few keys of each slot, big or not.</summary>
    public static async Task<IEnumerable<BigKey>> MeasureAsync(
        INodes nodes, Member member, List<int> slots, CancellationToken cancellationToken)
    {
        if (slots.Count == 0)
            return [];
        var lists = await nodes.ExecuteAsync(
            member, [.. slots.Select(slot => SlotCommands.ListKeys(slot, KeysPerSlot))], cancellationToken);
        var keys = lists.SelectMany((list, i) => list.Items.Select(key => (Slot: slots[i], Name: key.Bytes))).ToList();
        if (keys.Count == 0)
            return [];
        // A server before version 4, or an ACL without MEMORY, reports no sizes: then no key is known to be big.
        var sizes = await nodes.SendAsync(
            member, [.. keys.Select(key => SlotCommands.MemoryUsage(key.Name))], default, cancellationToken);
        return keys.Select(
            (key, i) => new BigKey(member.Name, key.Slot, KeyText.Format(key.Name.Span), sizes[i].Integer));
    }

    public static BigKey ToBigKey(Member member, ReadOnlyMemory<byte> name, long bytes) =>
        new(member.Name, KeySlot.Compute(name.Span), KeyText.Format(name.Span), bytes);
}

using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Measures a few keys of slots that are about to move, and names keys in messages.</summary>
internal static class BigKeySample
{
    private const int KeysPerSlot = 4;
    private const int MaxNameLength = 64;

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
            (key, i) => new BigKey(member.Name, key.Slot, FormatName(key.Name.Span), sizes[i].Integer));
    }

    public static BigKey ToBigKey(Member member, ReadOnlyMemory<byte> name, long bytes) =>
        new(member.Name, KeySlot.Compute(name.Span), FormatName(name.Span), bytes);

    /// <summary>A key's name for messages: shortened, and without control characters for terminals.</summary>
    public static string FormatName(ReadOnlySpan<byte> name)
    {
        var text = new StringBuilder();
        foreach (var value in name)
        {
            if (text.Length >= MaxNameLength)
                return text.Append('…').ToString();
            if (value is >= 0x20 and < 0x7f and not (byte)'\\')
                text.Append((char)value);
            else
                text.Append($"\\x{value:x2}");
        }
        return text.ToString();
    }
}

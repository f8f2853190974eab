using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Checks a sample of a master's keys for big keys. The sample can miss some, so <see cref="OutsizedKeys"/> searches
/// for the keys that are dangerously big.
/// </summary>
internal static class BigKeySample
{
    /// <summary>The size from which a key counts as big: moving it takes about 20 ms.</summary>
    public const long BigBytes = 1024 * 1024;

    private const int MaxSlots = 128;
    private const int KeysPerSlot = 4;
    private const int MaxReported = 16;
    private const int MaxNameLength = 64;

    public static async Task<IReadOnlyList<BigKey>> ReadAsync(
        INodes nodes, NodeView.Live view, SlotLoad[] load, CancellationToken cancellationToken)
    {
        var held = view.Self.Slots.Where(slot => load[slot].Keys > 0).ToList();
        var step = Math.Max(1, held.Count / MaxSlots);
        var slots = held.Where((_, i) => i % step == 0).Take(MaxSlots).ToList();
        var keys = await MeasureAsync(nodes, view.Member, slots, cancellationToken);
        return [.. keys.Where(key => key.Bytes >= BigBytes).OrderByDescending(key => key.Bytes).Take(MaxReported)];
    }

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
        return keys.Select((key, i) => new BigKey(member.Name, key.Slot, FormatName(key.Name), sizes[i].Integer));
    }

    public static BigKey ToBigKey(Member member, ReadOnlyMemory<byte> name, long bytes) =>
        new(member.Name, KeySlot.Compute(name.Span), FormatName(name), bytes);

    /// <summary>A key's name for messages: shortened, and without control characters for terminals.</summary>
    private static string FormatName(ReadOnlyMemory<byte> name)
    {
        var text = new StringBuilder();
        foreach (var value in name.Span)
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

using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Keys of one slot for one MIGRATE.</summary>
/// <param name="Slot">The slot.</param>
/// <param name="Keys">Their names, as received from the server.</param>
internal readonly record struct KeyGroup(int Slot, IReadOnlyList<RespValue> Keys);

/// <summary>
/// Lists the keys of a window's slots in batches: a part of a big slot, or several small slots. Pure: it builds
/// commands and reads replies.
/// </summary>
internal sealed class KeyListing
{
    private readonly int _slotsAtOnce;
    private readonly Func<int, double> _shareOfAKey;
    private readonly Stack<(int Slot, long Left)> _pending = new();
    private readonly List<(int Slot, long Left, int Count)> _asked = [];

    /// <param name="slots">Slots that hold keys, with their estimated number, in the order in which they move.</param>
    /// <param name="slotsAtOnce">Most slots in a batch.</param>
    /// <param name="shareOfAKey">The part of a batch's bytes that a key of a slot takes.</param>
    public KeyListing(IEnumerable<(int Slot, long Keys)> slots, int slotsAtOnce, Func<int, double> shareOfAKey)
    {
        (_slotsAtOnce, _shareOfAKey) = (slotsAtOnce, shareOfAKey);
        foreach (var (slot, keys) in slots.Reverse())
            _pending.Push((slot, Math.Max(1, keys)));
    }

    /// <summary>Estimated number of keys that haven't been listed.</summary>
    public long Left => _pending.Sum(slot => slot.Left);

    /// <summary>Commands that list about this number of keys; none if all slots are finished.</summary>
    public List<RespCommand> Ask(int keys)
    {
        _asked.Clear();
        var commands = new List<RespCommand>();
        long room = Math.Max(1, keys);
        var free = 1.0;
        while (room > 0 && free > 0 && _asked.Count < _slotsAtOnce && _pending.TryPeek(out var next))
        {
            // A slot that wouldn't fit waits for the next batch, unless it is bigger than a whole batch.
            if (_asked.Count > 0 && next.Left > room)
                break;
            _pending.Pop();
            // Asks for a few keys more than expected, so that a slot that has grown since needs no second command. A
            // slot that is slightly larger than a batch isn't split: one more MIGRATE costs as much as many keys.
            var count = (int)Math.Min(room + (room / 2), next.Left + (next.Left / 8) + 2);
            count = (int)Math.Clamp(free / _shareOfAKey(next.Slot), 1, count);
            free -= count * _shareOfAKey(next.Slot);
            _asked.Add((next.Slot, next.Left, count));
            commands.Add(SlotCommands.ListKeys(next.Slot, count));
            room -= next.Left;
        }
        return commands;
    }

    /// <summary>Reads the keys from the replies to the commands of <see cref="Ask"/>.</summary>
    public List<KeyGroup> Read(ReadOnlySpan<RespValue> replies)
    {
        var groups = new List<KeyGroup>();
        for (var i = 0; i < _asked.Count; i++)
        {
            if (replies[i].IsError)
                throw new MoveTroubleException($"CLUSTER GETKEYSINSLOT: {replies[i].Text}");
            if (replies[i].Items.Count > 0)
                groups.Add(new KeyGroup(_asked[i].Slot, replies[i].Items));
        }
        for (var i = _asked.Count - 1; i >= 0; i--)
        {
            var (slot, left, count) = _asked[i];
            if (replies[i].Items.Count >= count)
                _pending.Push((slot, Math.Max(1, left - count)));
        }
        _asked.Clear();
        return groups;
    }
}

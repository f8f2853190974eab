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
    private readonly int _maxSlots;
    private readonly Func<int, double> _shareOfAKey;
    private readonly Stack<(int Slot, long Left)> _pending = new();
    private readonly List<(int Slot, long Left, int Count)> _requested = [];

    /// <param name="slots">
    /// The slots that hold keys, each with its estimated number of keys, in the order in which they move.
    /// </param>
    /// <param name="slotsAtOnce">The maximum number of slots in a batch.</param>
    /// <param name="shareOfAKey">
    /// Gives, for a slot, the fraction of a batch's byte limit that one of its keys takes.
    /// </param>
    public KeyListing(IEnumerable<(int Slot, long Keys)> slots, int slotsAtOnce, Func<int, double> shareOfAKey)
    {
        _maxSlots = slotsAtOnce;
        _shareOfAKey = shareOfAKey;
        foreach (var (slot, keys) in slots.Reverse())
            _pending.Push((slot, Math.Max(1, keys)));
    }

    /// <summary>Estimated number of keys that haven't been listed.</summary>
    public long Left => _pending.Sum(slot => slot.Left);

    /// <summary>Commands that list about this number of keys; none if all slots are finished.</summary>
    public List<RespCommand> NextCommands(int keys)
    {
        _requested.Clear();
        var commands = new List<RespCommand>();
        long keysLeft = Math.Max(1, keys);
        var shareLeft = 1.0;
        while (_pending.TryPeek(out var next))
        {
            var hasRoom = keysLeft > 0 && shareLeft > 0 && _requested.Count < _maxSlots;
            if (!hasRoom)
                break;
            // A slot that wouldn't fit waits for the next batch, unless it is bigger than a whole batch.
            if (_requested.Count > 0 && next.Left > keysLeft)
                break;
            _pending.Pop();
            // Asks for a few keys more than expected, so that a slot that has grown since needs no second command. A
            // slot that is slightly larger than a batch isn't split: one more MIGRATE costs as much as many keys.
            var count = (int)Math.Min(keysLeft + (keysLeft / 2), next.Left + (next.Left / 8) + 2);
            count = (int)Math.Clamp(shareLeft / _shareOfAKey(next.Slot), 1, count);
            shareLeft -= count * _shareOfAKey(next.Slot);
            _requested.Add((next.Slot, next.Left, count));
            commands.Add(SlotCommands.ListKeys(next.Slot, count));
            keysLeft -= next.Left;
        }
        return commands;
    }

    /// <summary>Reads the keys from the replies to the commands of <see cref="NextCommands"/>.</summary>
    public List<KeyGroup> Read(ReadOnlySpan<RespValue> replies)
    {
        var groups = new List<KeyGroup>();
        for (var i = 0; i < _requested.Count; i++)
        {
            if (replies[i].IsError)
                throw new MoveTroubleException($"CLUSTER GETKEYSINSLOT: {replies[i].Text}");
            if (replies[i].Items.Count > 0)
                groups.Add(new KeyGroup(_requested[i].Slot, replies[i].Items));
        }
        for (var i = _requested.Count - 1; i >= 0; i--)
        {
            var (slot, left, count) = _requested[i];
            if (replies[i].Items.Count >= count)
                _pending.Push((slot, Math.Max(1, left - count)));
        }
        _requested.Clear();
        return groups;
    }
}

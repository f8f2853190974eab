using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>
/// Collects the names of keys that clients have changed. A key must only be read at its server after its name was taken
/// from this collection: a later change is then reported again, so no change is missed.
/// </summary>
internal sealed class ChangedKeys(Func<ReadOnlyMemory<byte>, bool> isWanted)
{
    private readonly Lock _lock = new();
    private HashSet<ReadOnlyMemory<byte>> _keys = new(KeyBytes.Instance);
    private bool _isFlushed;

    /// <summary>Number of collected keys.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
                return _keys.Count;
        }
    }

    /// <summary>Handles a push message of a connection with <c>CLIENT TRACKING ON BCAST</c>.</summary>
    public void HandlePush(RespValue push)
    {
        if (push.Items.Count < 2 || push.Items[0].Text != "invalidate")
            return;
        if (push.Items[1].IsNull)
        {
            lock (_lock)
                _isFlushed = true;
            return;
        }
        Add(push.Items[1].Items.Select(key => key.Bytes));
    }

    /// <summary>Whether a key has changed since the keys were last taken.</summary>
    public bool Contains(ReadOnlyMemory<byte> key)
    {
        lock (_lock)
            return _isFlushed || _keys.Contains(key);
    }

    /// <summary>Adds keys that must be checked again.</summary>
    public void Add(IEnumerable<ReadOnlyMemory<byte>> keys)
    {
        var wanted = keys.Where(isWanted).ToList();
        lock (_lock)
            _keys.UnionWith(wanted);
    }

    /// <summary>Takes all keys, and whether the server was emptied (FLUSHALL) since the last call.</summary>
    public (IReadOnlyCollection<ReadOnlyMemory<byte>> Keys, bool IsFlushed) Take()
    {
        lock (_lock)
        {
            var taken = (_keys, _isFlushed);
            _keys = new HashSet<ReadOnlyMemory<byte>>(KeyBytes.Instance);
            _isFlushed = false;
            return taken;
        }
    }
}

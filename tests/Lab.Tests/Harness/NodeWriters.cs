using System.Collections.Concurrent;

namespace Lab.Tests.Harness;

/// <summary>A write that a server has acknowledged to a writer on a node.</summary>
internal sealed record AcknowledgedWrite(
    string Node, string HashTag, string Key, DateTimeOffset FirstTriedAt, DateTimeOffset AcknowledgedAt)
{
    public TimeSpan Wait => AcknowledgedAt - FirstTriedAt;

    public override string ToString() => $"{Key} at {AcknowledgedAt:HH:mm:ss.f}";
}

/// <summary>
/// Writers on each node for one target, with about 7 writes a second for each node. Each write has a key of its own,
/// and is tried until it is acknowledged. Only the sockets are on the nodes, so the writes of a dead node stay known.
/// </summary>
internal sealed class NodeWriters : IAsyncDisposable
{
    private static readonly TimeSpan s_pausePerHashTag = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan s_pauseAfterError = TimeSpan.FromMilliseconds(250);
    private readonly WriteTarget _target;
    private readonly string _keyPrefix = Guid.NewGuid().ToString("N")[..6];
    private readonly ConcurrentQueue<AcknowledgedWrite> _writes = new();
    private readonly ConcurrentDictionary<(string Node, string HashTag), DateTimeOffset> _lastWriteAt = new();
    private readonly HashSet<string> _lostKeys = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _writers = [];

    /// <summary>Starts the writers.</summary>
    /// <param name="target">Where they write.</param>
    /// <param name="nodes">Where they run; null for the lab's three nodes.</param>
    public NodeWriters(WriteTarget target, IReadOnlyList<string>? nodes = null)
    {
        _target = target;
        foreach (var node in nodes ?? Lab.Nodes)
        {
            foreach (var hashTag in target.HashTags)
            {
                _lastWriteAt[(node, hashTag)] = DateTimeOffset.MinValue;
                _writers.Add(Task.Run(() => WriteAsync(node, hashTag)));
            }
        }
    }

    public string Name => _target.Name;

    /// <summary>The writes that were acknowledged at or after this time.</summary>
    public IReadOnlyList<AcknowledgedWrite> WritesSince(DateTimeOffset since) =>
        [.. _writes.Where(write => write.AcknowledgedAt >= since)];

    /// <summary>Waits until every writer, except the writers on these nodes, has another acknowledged write.</summary>
    public Task GoOnAsync(TimeSpan limit, params string[] exceptNodes)
    {
        var since = Timeline.Now;
        return Poll.UntilAsync(
            async () =>
            {
                await Task.WhenAll(_writers.Where(writer => writer.IsFaulted));
                return !Waiting().Any();
            },
            limit, () => $"writes to {Name} from {string.Join(' ', Waiting())}");

        IEnumerable<(string Node, string HashTag)> Waiting() =>
            from writer in _lastWriteAt
            where writer.Value < since && !exceptNodes.Contains(writer.Key.Node)
            select writer.Key;
    }

    /// <summary>
    /// Reads acknowledged writes back from this machine, and returns the missing ones that no earlier call has
    /// returned. The writers go on. Call it when every shard has exactly one master.
    /// </summary>
    /// <param name="since">Earlier writes aren't read; by default, all are.</param>
    public async Task<IReadOnlyList<AcknowledgedWrite>> FindLostAsync(DateTimeOffset since = default)
    {
        var writes = WritesSince(since).Where(write => !_lostKeys.Contains(write.Key));
        var lost = new List<AcknowledgedWrite>();
        await using var client = _target.CreateClient(null);

        // In the order of the tags, a cluster only redirects the client once for each shard.
        foreach (var write in writes.OrderBy(write => write.HashTag, StringComparer.Ordinal).ToList())
        {
            var value = await client.TryGetAsync(write.Key);
            if (value is null)
            {
                await Poll.UntilAsync(
                    async () => (value = await client.TryGetAsync(write.Key)) is not null, TimeSpan.FromMinutes(1),
                    () => $"an answer of {Name} about {write.Key}");
            }

            if (value != write.Node)
                lost.Add(write);
        }

        _lostKeys.UnionWith(lost.Select(write => write.Key));
        return [.. lost.OrderBy(write => write.AcknowledgedAt)];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_writers);
        _stopping.Dispose();
    }

    private async Task WriteAsync(string node, string hashTag)
    {
        await using var client = _target.CreateClient(node);
        for (var number = 1; !_stopping.IsCancellationRequested; number++)
        {
            var key = $"{{{hashTag}}}:{_keyPrefix}:{node}:{number}";
            var firstTriedAt = Timeline.Now;
            while (!await client.TrySetAsync(key, node))
            {
                if (_stopping.IsCancellationRequested)
                    return;
                await Task.Delay(s_pauseAfterError);
            }

            _writes.Enqueue(new AcknowledgedWrite(node, hashTag, key, firstTriedAt, Timeline.Now));
            _lastWriteAt[(node, hashTag)] = Timeline.Now;
            await Task.Delay(s_pausePerHashTag * _target.HashTags.Length);
        }
    }
}

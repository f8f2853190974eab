using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>
/// Copies the keys that leave one server. It takes one step at a time, so that a key is never copied and deleted at its
/// new server at the same time.
/// </summary>
internal sealed class RingKeyMover
{
    private const int MaxFailures = 2;
    private readonly RingContext _context;
    private readonly int _source;
    private readonly MigratePace _pace;
    private readonly KeyCopier _copier;
    private readonly Dictionary<int, int> _failures = [];
    private readonly List<ReadOnlyMemory<byte>> _doubtfulKeys = [];

    public RingKeyMover(RingContext context, int source)
    {
        _context = context;
        _source = source;
        _pace = new MigratePace(context.Options.Budget);
        _copier = new(context.Nodes.At(Server), NewOwner, context.Options.MaxBatchBytes)
        {
            PartKeys = () => _pace.Keys,
        };
        Changed = new ChangedKeys(key => NewOwner(key.Span) >= 0);
    }

    /// <summary>Keys that clients have changed.</summary>
    public ChangedKeys Changed { get; }

    /// <summary>
    /// Whether writers are paused at the server. MIGRATE counts as a write, so keys are then copied through this
    /// process.
    /// </summary>
    public bool IsPaused { get; set; }

    /// <summary>The server whose keys are copied.</summary>
    public Member Server => _context.Members[_source];

    /// <summary>The index of that server in <see cref="RingContext.Members"/>.</summary>
    public int ServerIndex => _source;

    /// <summary>Copies all keys that leave the server.</summary>
    public Task CopyAllAsync(CancellationToken cancellationToken) =>
        _copier.EachPartAsync((part, stop) => CopyAsync(part, isFirstCopy: true, stop), cancellationToken);

    /// <summary>Copies keys again that have changed since the last call; returns their number.</summary>
    public async Task<int> CopyChangedAsync(CancellationToken cancellationToken)
    {
        var (keys, isFlushed) = Changed.Take();
        if (isFlushed)
            await RecheckAllCopiesAsync(cancellationToken);
        foreach (var owned in keys.GroupBy(key => _context.Change.NewOwner(key.Span)))
            await CopyAgainAsync(owned.Key, [.. owned], cancellationToken);
        _context.Tally.AddChanged(keys.Count);
        return keys.Count + (isFlushed ? 1 : 0);
    }

    /// <summary>
    /// Checks keys of interrupted copies again, because delayed data may have overwritten newer data.
    /// </summary>
    public void RecheckDoubtfulKeys()
    {
        Changed.Add(_doubtfulKeys);
        _doubtfulKeys.Clear();
    }

    /// <summary>
    /// The index of the server to which a key moves; -1 if the key doesn't move away from this server.
    /// </summary>
    private int NewOwner(ReadOnlySpan<byte> key)
    {
        if (_context.Change.OldOwner(key) != _source)
            return -1;
        var owner = _context.Change.NewOwner(key);
        return owner == _source ? -1 : owner;
    }

    /// <summary>Checks all copies after the server was emptied: their keys may not exist any more.</summary>
    private async Task RecheckAllCopiesAsync(CancellationToken cancellationToken)
    {
        foreach (var member in _context.Members.Where((_, i) => i != _source))
            await new KeyScan(_context.Nodes.At(member)).EachAsync(Changed.Add, cancellationToken);
    }

    /// <summary>
    /// Copies keys to their new server, and deletes the copies of keys that no longer exist at the source.
    /// </summary>
    private async Task CopyAgainAsync(
        int owner, List<ReadOnlyMemory<byte>> keys, CancellationToken cancellationToken)
    {
        var done = 0;
        while (done < keys.Count)
        {
            var batch = keys.GetRange(done, Math.Min(_pace.Keys, keys.Count - done));
            done += batch.Count;

            // EXISTS also removes an expired key, so its copy is then deleted too.
            List<RespCommand> commands = [.. batch.Select(_copier.Size), .. batch.Select(RingCommands.Exists)];
            var replies = await _context.Nodes.ExecuteAsync(Server, commands, cancellationToken);
            var existing = new List<(ReadOnlyMemory<byte> Key, long Bytes)>(batch.Count);
            var gone = new List<ReadOnlyMemory<byte>>();
            for (var i = 0; i < batch.Count; i++)
            {
                if (replies[batch.Count + i].Integer > 0)
                    existing.Add((batch[i], replies[i].Integer));
                else
                    gone.Add(batch[i]);
            }

            if (gone.Count > 0)
                await DeleteAsync(owner, gone, cancellationToken);
            foreach (var part in _copier.Parts(owner, existing))
                await CopyAsync(part, isFirstCopy: false, cancellationToken);
        }
    }

    private async Task CopyAsync(KeyPart part, bool isFirstCopy, CancellationToken cancellationToken)
    {
        var (owner, keys, bytes) = part;
        // The last changes are a few keys for each of many pairs of servers, and writers wait for them. Such small
        // parts don't queue: even if all servers send one, they are together no bigger than one batch.
        var mustQueue = isFirstCopy || bytes > _context.Options.MaxBatchBytes / _context.Members.Length;
        if (mustQueue)
            await EnterAsync(_context.Sending);
        try
        {
            var isCopied = CanMigrateTo(owner) && await TryMigrateLockedAsync(owner, keys, bytes, cancellationToken);
            if (!isCopied)
                await DumpAndRestoreAsync(owner, keys, cancellationToken);
        }
        finally
        {
            if (mustQueue)
                _context.Sending.Release();
        }
        if (isFirstCopy)
            _context.Tally.AddCopied(keys.Count, bytes);
    }

    private bool CanMigrateTo(int owner)
    {
        if (IsPaused || _context.Nodes.Access.Tls is not null)
            return false;
        return _failures.GetValueOrDefault(owner) < MaxFailures;
    }

    /// <summary>
    /// A holder leaves when the run is cancelled, so the wait needs no token. With a token, it would continue on the
    /// thread pool, and so leave the one thread of a simulation.
    /// </summary>
    private static Task EnterAsync(SemaphoreSlim semaphore) => semaphore.WaitAsync(CancellationToken.None);

    private async Task<bool> TryMigrateLockedAsync(
        int owner, List<ReadOnlyMemory<byte>> keys, long bytes, CancellationToken cancellationToken)
    {
        var low = _context.ServerLocks[Math.Min(owner, _source)];
        var high = _context.ServerLocks[Math.Max(owner, _source)];
        await EnterAsync(low);
        await EnterAsync(high);
        try
        {
            return await TryMigrateAsync(owner, keys, bytes, cancellationToken);
        }
        finally
        {
            low.Release();
            high.Release();
        }
    }

    /// <summary>Copies keys directly between the servers; returns whether it succeeded.</summary>
    private async Task<bool> TryMigrateAsync(
        int owner, List<ReadOnlyMemory<byte>> keys, long bytes, CancellationToken cancellationToken)
    {
        var to = _context.Members[owner];
        var host = await _context.Nodes.GossipIpAsync(to, cancellationToken) ?? to.Host;
        var start = _context.Nodes.Time.GetTimestamp();
        var replies = await _context.Nodes.SendAsync(Server,
            [RingCommands.Copy(host, to.Port, _context.Nodes.Access, keys)], default, cancellationToken);
        _pace.Expect((double)bytes / keys.Count);
        _pace.Took(keys.Count, _context.Nodes.Time.GetElapsedTime(start), TimeSpan.Zero);
        if (!replies[0].IsError)
            return true;
        if (MigrateReplies.Judge(replies[0]) != MigrateVerdict.Ambiguous)
            throw new RedisErrorException($"MIGRATE to {to.Name}", replies[0].Text);
        _doubtfulKeys.AddRange(keys);
        var failures = _failures.GetValueOrDefault(owner) + 1;
        _failures[owner] = failures;
        _context.Options.Report?.Invoke($"MIGRATE from {Server.Name} to {to.Name}: {replies[0].Text}; "
            + "copying these keys through this process" + (failures < MaxFailures ? "" : ", and all following ones"));
        // When the new server answers, it has processed the data that had arrived. Data that arrives later is checked
        // during the pause.
        await _context.Nodes.ExecuteAsync(to, [RingCommands.Ping], cancellationToken);
        return false;
    }

    /// <summary>
    /// Copies keys through this process, for when MIGRATE can't be used: the source is paused, uses TLS, or can't reach
    /// the destination.
    /// </summary>
    private async Task DumpAndRestoreAsync(
        int owner, List<ReadOnlyMemory<byte>> keys, CancellationToken cancellationToken)
    {
        var commands = (await _copier.DumpAsync(keys, "PTTL", cancellationToken))
            .Select(key => key.IsGone ? RingCommands.Delete([key.Key]) : key.Restore("REPLACE"));
        await _context.Nodes.ExecuteAsync(_context.Members[owner], [.. commands], cancellationToken);
    }

    private Task DeleteAsync(
        int owner, List<ReadOnlyMemory<byte>> keys, CancellationToken cancellationToken) =>
        _context.Nodes.ExecuteAsync(_context.Members[owner], [RingCommands.Delete(keys)], cancellationToken);
}

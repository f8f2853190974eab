using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Adds the keys of snapshots to a server of any version. A key appears whole or not at all, and an existing key is
/// left alone, so repeating a copy is safe. The memory of this process doesn't depend on the size of a value.
/// </summary>
/// <param name="format">The format of dumps that the server can read.</param>
/// <param name="maxKeyBytes">The size above which a key is rebuilt in pieces, if that is possible.</param>
internal sealed class KeyWriter(KeyServer target, DumpFormat format, long maxKeyBytes)
{
    /// <summary>The size from which a batch is sent. The next batch is filled while the server works.</summary>
    private const int BatchBytes = 48 * 1024;

    /// <summary>A larger value goes from its file to the socket piece by piece.</summary>
    private const int MaxBufferedBytes = 256 * 1024;

    private const int UnknownDatabase = -1;

    /// <summary>A server looks at each client at least once a second, and shrinks a buffer the second time.</summary>
    private static readonly TimeSpan s_bufferShrinkTime = TimeSpan.FromSeconds(2.5);

    private readonly RestorePipeline _pipeline = new();
    private List<(SnapshotKey Key, KeyCounts Counts)> _batch = [];
    private Task _sending = Task.CompletedTask;
    private int _database = UnknownDatabase;

    /// <summary>
    /// The server for all other users of the connection. Their commands wait for the keys so far, and may select any
    /// database, because the writer selects its own database again afterwards.
    /// </summary>
    public KeyServer Shared => target with
    {
        SendAsync = async (commands, cancellationToken) =>
        {
            await FlushAsync(cancellationToken);
            _database = UnknownDatabase;
            return await target.SendAsync(commands, cancellationToken);
        },
    };

    public KeyTransfer TransferOf(SnapshotValue value)
    {
        var isReadable = format.VersionFor(value.Version, value.Encoding) is not null;
        if (isReadable && Math.Max(value.Memory, value.Bytes) <= maxKeyBytes)
            return KeyTransfer.Small;
        if (!isReadable)
            return KeyRebuilder.Knows(value.Type) ? KeyTransfer.Rebuilt : KeyTransfer.Impossible;

        // A piece has at least one whole element, which would have to fit into the memory of this process.
        var hasSmallPieces = value.Type == "string" || value.LongestString <= maxKeyBytes;
        return KeyRebuilder.Knows(value.Type) && hasSmallPieces ? KeyTransfer.Rebuilt : KeyTransfer.Large;
    }

    /// <summary>Adds a key by RESTORE. It may only be sent and counted by <see cref="FlushAsync"/>.</summary>
    public async ValueTask AddAsync(SnapshotKey key, KeyCounts counts, CancellationToken cancellationToken)
    {
        if (key.Database != _database)
            await SelectAsync(key.Database, cancellationToken);
        if (key.Value.Bytes > MaxBufferedBytes)
        {
            await AddAloneAsync(key, counts, cancellationToken);
            return;
        }

        _pipeline.Add(key, VersionOf(key.Value));
        _batch.Add((key, counts));
        if (_pipeline.Bytes >= BatchBytes)
            await StartBatchAsync(cancellationToken);
    }

    /// <summary>Adds a key by the commands of its type.</summary>
    /// <param name="source">A server that has the key in its selected database.</param>
    public async Task RebuildAsync(
        KeyServer source, SnapshotKey key, KeyCounts counts, CancellationToken cancellationToken)
    {
        await SelectAsync(key.Database, cancellationToken);
        var rebuilder = new KeyRebuilder(source, target, cancellationToken)
        {
            // The elements of a key can have very different sizes.
            MaxElements = Math.Clamp(maxKeyBytes / (key.Value.LongestString + 1), 1, KeyRebuilder.DefaultMaxElements),
        };
        if (await rebuilder.AddAsync(key.Name, key.Value.Type, key.Expiry, key.Value.Memory) is { } isAdded)
            Count(key, counts, isAdded);
        else
            counts.Expired++;
    }

    /// <summary>Waits until the server has all keys.</summary>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        await StartBatchAsync(cancellationToken);
        await _sending;
    }

    /// <summary>Whether the server has a key of this name.</summary>
    public async Task<bool> HasAsync(SnapshotKey key, CancellationToken cancellationToken)
    {
        await SelectAsync(key.Database, cancellationToken);
        return (await target.ExecuteAsync(FromWords("EXISTS", key.Name), cancellationToken)).Integer > 0;
    }

    /// <summary>Lets the server receive and parse a value. Nothing is added, because it is sent as expired.</summary>
    /// <returns>The server's reply.</returns>
    public async Task<RespValue> TryAsync(SnapshotKey key, CancellationToken cancellationToken)
    {
        // The server wouldn't parse the value of a key that it has.
        var trial = key with { Name = KeyRebuilder.NameFor(key.Name), Expiry = 1 };
        var command = await StreamedRestoreAsync(trial, cancellationToken);
        return (await target.SendAsync([command], cancellationToken))[0];
    }

    /// <summary>Whether the server's proto-max-bulk-len allows an argument or a string of this size.</summary>
    public async Task<bool> AllowsStringAsync(SnapshotKey key, long bytes, CancellationToken cancellationToken)
    {
        // GETBIT compares its offset with that setting. CONFIG GET would need a permission that reveals passwords.
        var lastBit = FromWords("GETBIT", KeyRebuilder.NameFor(key.Name), (8 * bytes) - 1);
        var reply = (await target.SendAsync([lastBit], cancellationToken))[0];
        var isTooLong = reply.Text.Contains("out of range", StringComparison.Ordinal);
        if (reply.IsError && !isTooLong)
            throw new RedisErrorException($"GETBIT at {target.Name}", reply.Text);
        return !isTooLong;
    }

    private static void Count(SnapshotKey key, KeyCounts counts, bool isAdded)
    {
        if (isAdded)
            counts.Added++;
        else
            counts.Existing++;
        if (!key.MayExpire)
            counts.Persistent++;
    }

    private async Task<RespCommand> StreamedRestoreAsync(SnapshotKey key, CancellationToken cancellationToken)
    {
        // After a large argument, Redis 7 and Valkey allocate a buffer of the same size for the next argument. Both
        // count towards maxmemory, and the allocator rounds them up. A pause lets the server free the second buffer.
        var value = key.Value;
        var memory = await target.InfoAsync("memory", cancellationToken);
        var room = memory.Number("maxmemory") - memory.Number("used_memory");
        var needsPause = memory.Number("maxmemory") > 0 && room < 3 * value.PayloadBytes;
        var payload = new StreamedWord(
            value.PayloadBytes, (stream, token) => value.WritePayloadAsync(stream, VersionOf(value), token),
            needsPause ? s_bufferShrinkTime : TimeSpan.Zero);
        return FromWords(["RESTORE", key.Name, key.RestoreExpiry], payload, "ABSTTL");
    }

    /// <summary>A value that can't be converted is sent as it is, so that the server says why it fails.</summary>
    private int VersionOf(SnapshotValue value) => format.VersionFor(value.Version, value.Encoding) ?? value.Version;

    private async Task AddAloneAsync(SnapshotKey key, KeyCounts counts, CancellationToken cancellationToken)
    {
        // A server that has a large key may have no room for its payload.
        if (await HasAsync(key, cancellationToken))
            Count(key, counts, isAdded: false);
        else
            await SendAsync(await StreamedRestoreAsync(key, cancellationToken), [(key, counts)], cancellationToken);
    }

    /// <summary>Waits until the server has all keys so far, and selects a database.</summary>
    private async Task SelectAsync(int database, CancellationToken cancellationToken)
    {
        await FlushAsync(cancellationToken);
        await target.ExecuteAsync(FromWords("SELECT", database), cancellationToken);
        _database = database;
    }

    private async Task StartBatchAsync(CancellationToken cancellationToken)
    {
        await _sending;
        if (_batch.Count == 0)
            return;
        _sending = SendAsync(_pipeline.Take(), _batch, cancellationToken);
        _batch = new(_batch.Count);
    }

    private async Task SendAsync(
        RespCommand restores, List<(SnapshotKey Key, KeyCounts Counts)> batch, CancellationToken cancellationToken)
    {
        var replies = await target.SendAsync([restores], cancellationToken);
        for (var i = 0; i < replies.Length; i++)
        {
            var (key, counts) = batch[i];
            if (replies[i].IsError && replies[i].ErrorCode != "BUSYKEY")
            {
                throw new RedisErrorException(
                    $"RESTORE of {KeyText.Format(key.Name.Span)} at {target.Name}", replies[i].Text);
            }

            Count(key, counts, isAdded: !replies[i].IsError);
        }
    }
}

/// <summary>How a key of a snapshot gets into a server.</summary>
internal enum KeyTransfer
{
    /// <summary>By RESTORE, like nearly all keys.</summary>
    Small,

    /// <summary>By RESTORE, although the server then holds several copies of a large value for a moment.</summary>
    Large,

    /// <summary>By the commands of its type: see <see cref="KeyRebuilder"/>.</summary>
    Rebuilt,

    /// <summary>The server doesn't know the key's encoding, and the key can't be rebuilt.</summary>
    Impossible,
}

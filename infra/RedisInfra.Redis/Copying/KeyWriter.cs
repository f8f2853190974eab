using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Adds the keys of an unchanging source to a server of any version. A key appears whole or not at all, and an existing
/// key is left alone, so repeating a copy is safe.
/// </summary>
/// <param name="format">The format of dumps that the server can read.</param>
/// <param name="maxKeyBytes">The most bytes of a key that is sent at once.</param>
internal sealed class KeyWriter(KeyServer target, DumpFormat format, long maxKeyBytes)
{
    /// <summary>The number of keys that were added.</summary>
    public long Added { get; private set; }

    /// <summary>The number of keys that the server already had.</summary>
    public long Existing { get; private set; }

    /// <summary>The number of added and existing keys that never expire.</summary>
    public long PersistentKeys { get; private set; }

    public async Task AddAsync(KeyServer source, KeyCopier copier, KeyPart part, CancellationToken cancellationToken)
    {
        var rebuilder = new KeyRebuilder(source, target, cancellationToken);
        var isLargeKey = part.Keys.Count == 1 && part.Bytes > maxKeyBytes;
        if (isLargeKey && await TryRebuildAsync(part.Keys[0]))
            return;


        List<(DumpedKey Key, RespCommand Command)> restores = [];
        var dumps = await copier.DumpAsync(part.Keys, "PEXPIRETIME", cancellationToken);
        foreach (var key in dumps.Where(key => !key.IsGone))
        {
            var payload = format.Convert(key.Payload);
            if (payload is null && await TryRebuildAsync(key.Key))
                continue;

            // A key that can be neither converted nor rebuilt is sent as it is, so that the server says why it fails.
            var converted = key with { Payload = payload ?? key.Payload };
            restores.Add((key, converted.Restore("ABSTTL")));
        }

        var replies = await target.SendAsync([.. restores.Select(restore => restore.Command)], cancellationToken);
        foreach (var (reply, (key, _)) in replies.Zip(restores))
        {
            if (reply.IsError && reply.ErrorCode != "BUSYKEY")
                throw new RedisErrorException($"RESTORE at {target.Name}", reply.Text);
            Count(!reply.IsError, key.Expiry);
        }

        async Task<bool> TryRebuildAsync(ReadOnlyMemory<byte> key)
        {
            var replies = await source.ExecuteAsync(
                [RespCommand.FromWords("TYPE", key), RespCommand.FromWords("PEXPIRETIME", key)], cancellationToken);
            var type = replies[0].Text;
            var expiry = replies[1].Integer;
            if (!KeyRebuilder.Knows(type))
                return expiry == DumpedKey.Missing;

            if (await rebuilder.AddAsync(key, type, expiry, part.Bytes) is { } isAdded)
                Count(isAdded, expiry);
            return true;
        }
    }

    /// <summary>Whether the server can read a key of a module. Nothing is added.</summary>
    public async Task<bool> CanReadAsync(DumpedKey key, CancellationToken cancellationToken)
    {
        if (format.Convert(key.Payload) is not { } payload)
            return false;

        // The server parses a key that has expired, and then drops it.
        var expired = key with { Payload = payload, Expiry = 1 };
        var replies = await target.SendAsync([expired.Restore("ABSTTL")], cancellationToken);
        return replies[0].ErrorCode != "ERR";
    }

    private void Count(bool isAdded, long expiry)
    {
        if (isAdded)
            Added++;
        else
            Existing++;
        if (expiry == DumpedKey.NoExpiry)
            PersistentKeys++;
    }
}

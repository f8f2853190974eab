using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Adds keys of a source that doesn't change to a server of any version. A key appears whole or not at all, and one
/// that exists is left alone, so repeating it is safe.
/// </summary>
/// <param name="target">The server.</param>
/// <param name="format">What it reads.</param>
/// <param name="largest">The most bytes of a key that is sent at once.</param>
internal sealed class KeyWriter(KeyServer target, DumpFormat format, long largest)
{
    /// <summary>The keys that it has added.</summary>
    public long Added { get; private set; }

    /// <summary>The keys that the server already had.</summary>
    public long Existing { get; private set; }

    /// <summary>The keys of both kinds that never expire.</summary>
    public long PersistentKeys { get; private set; }

    public async Task AddAsync(KeyServer source, KeyCopier copier, KeyPart part, CancellationToken token)
    {
        var rebuilder = new KeyRebuilder(source, target, token);
        if (part.Keys is [var only] && part.Bytes > largest && await TryRebuildAsync(only))
            return;
        List<(DumpedKey Key, RespCommand Command)> restores = [];
        foreach (var key in (await copier.DumpAsync(part.Keys, "PEXPIRETIME", token)).Where(key => !key.IsGone))
        {
            // If neither is possible, the server's refusal says so.
            if (format.Convert(key.Payload) is var payload && (payload is not null || !await TryRebuildAsync(key.Key)))
                restores.Add((key, (key with { Payload = payload ?? key.Payload }).Restore("ABSTTL")));
        }

        var replies = await target.SendAsync([.. restores.Select(restore => restore.Command)], token);
        foreach (var (reply, (key, _)) in replies.Zip(restores))
        {
            if (reply.IsError && reply.ErrorCode != "BUSYKEY")
                throw new RedisErrorException($"RESTORE at {target.Name}", reply.Text);
            Count(!reply.IsError, key.Expiry);
        }

        async Task<bool> TryRebuildAsync(ReadOnlyMemory<byte> key)
        {
            var replies = await source.ExecuteAsync(
                [RespCommand.FromWords("TYPE", key), RespCommand.FromWords("PEXPIRETIME", key)], token);
            var (type, expiry) = (replies[0].Text, replies[1].Integer);
            if (KeyRebuilder.Knows(type) && await rebuilder.AddAsync(key, type, expiry, part.Bytes) is { } isAdded)
                Count(isAdded, expiry);
            return expiry == -2 || KeyRebuilder.Knows(type);
        }
    }

    /// <summary>Whether the server can read a key of a module. It parses one that has expired, and drops it.</summary>
    public async Task<bool> ReadsAsync(DumpedKey key, CancellationToken token) =>
        format.Convert(key.Payload) is { } payload
        && await target.SendAsync([(key with { Payload = payload, Expiry = 1 }).Restore("ABSTTL")], token)
            is [{ ErrorCode: not "ERR" }];

    private void Count(bool isAdded, long expiry)
    {
        (Added, Existing) = isAdded ? (Added + 1, Existing) : (Added, Existing + 1);
        PersistentKeys += expiry == -1 ? 1 : 0;
    }
}

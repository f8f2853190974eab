using System.Text;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Copies a key in pieces, by the commands of its type. This is for keys that are large, or whose dump format the
/// target server doesn't read. The copy is built under a temporary name in the same slot, and renamed when it is
/// complete.
/// </summary>
internal sealed class KeyRebuilder(KeyServer source, KeyServer target, CancellationToken cancellationToken)
{
    /// <summary>The first part of the names of keys that aren't whole yet.</summary>
    public const string Unfinished = "redisinfra:unfinished:";

    public const int DefaultMaxElements = 1000;

    private const int PieceBytes = 256 * 1024;

    /// <summary>For each type, the commands that give its length, read it, and add to it.</summary>
    private static readonly Dictionary<string, (string Length, string Read, string Add)> s_types = new()
    {
        ["string"] = ("STRLEN", "GETRANGE", "APPEND"),
        ["list"] = ("LLEN", "LRANGE", "RPUSH"),
        ["set"] = ("SCARD", "SSCAN", "SADD"),
        ["zset"] = ("ZCARD", "ZRANGE", "ZADD"),
        ["hash"] = ("HLEN", "HSCAN", "HSET"),
        ["stream"] = ("XLEN", "XRANGE", "XADD"),
    };

    /// <summary>A temporary name for each slot. Two processes never use the same names.</summary>
    private static readonly Lazy<byte[]?[]> s_names = new(FindNameForEachSlot);

    /// <summary>The most elements in a piece.</summary>
    public long MaxElements { get; init; } = DefaultMaxElements;

    /// <summary>Whether keys of a type can be rebuilt. Arrays and the types of modules can't.</summary>
    public static bool Knows(string type) => s_types.ContainsKey(type);

    /// <summary>The name under which a key is built.</summary>
    public static ReadOnlyMemory<byte> NameFor(ReadOnlyMemory<byte> key) => s_names.Value[KeySlot.Compute(key.Span)];

    /// <summary>Adds a key to the target, unless the target already has a key of this name.</summary>
    /// <param name="expiry">The Unix time in milliseconds at which the key expires; -1 for never.</param>
    /// <param name="bytes">The size of the key, from which the number of elements in a piece is derived.</param>
    /// <returns>True if the key was added, false if the target had it, and null if it has expired meanwhile.</returns>
    /// <exception cref="IOException">The target has lost a part of the key.</exception>
    public async Task<bool?> AddAsync(ReadOnlyMemory<byte> key, string type, long expiry, long bytes)
    {
        if ((await WriteAsync(FromWords("EXISTS", key))).Integer > 0)
            return false;
        var name = NameFor(key);
        var lengthCommand = s_types[type].Length;
        var length = (await ReadAsync(FromWords(lengthCommand, key))).Integer;
        var step = type == "string" ? PieceBytes : Math.Clamp(PieceBytes * length / (bytes + 1), 1, MaxElements);
        var written = type switch
        {
            "stream" => await new StreamRebuilder(source, target, cancellationToken).CopyAsync(key, name, step),
            "set" or "hash" => await CopyByScanAsync(key, name, type, step),
            _ => await CopyRangesAsync(key, name, type, step, length),
        };
        var copiedLength = (await WriteAsync(FromWords(lengthCommand, name))).Integer;
        // A key that expires during the copy reads as empty from then on.
        var stillExists = (await ReadAsync(FromWords("EXISTS", key))).Integer > 0;
        if (stillExists && copiedLength < written)
            throw new IOException($"{target.Name} has {copiedLength} of {written} elements of a key that was copied");
        if (stillExists)
            return await RenameAsync(name, key, expiry, isEmpty: written == 0);

        await target.SendAsync([FromWords("UNLINK", name)], cancellationToken);
        return null;
    }

    /// <summary>Tries numbered names until one has fallen into each slot.</summary>
    private static byte[]?[] FindNameForEachSlot()
    {
        var names = new byte[]?[SlotRange.SlotCount];
        var run = Guid.NewGuid();
        var missing = names.Length;
        for (var i = 0; missing > 0; i++)
        {
            var name = Encoding.ASCII.GetBytes($"{Unfinished}{run:N}:{i}");
            var slot = KeySlot.Compute(name);
            if (names[slot] is not null)
                continue;
            names[slot] = name;
            missing--;
        }

        return names;
    }

    /// <summary>
    /// Gives a complete copy its expiry and its real name. The result means the same as the result of <see
    /// cref="AddAsync"/>.
    /// </summary>
    private async Task<bool?> RenameAsync(
        ReadOnlyMemory<byte> name, ReadOnlyMemory<byte> key, long expiry, bool isEmpty)
    {
        var commands = new List<RespCommand>();
        if (expiry > 0)
            commands.Add(FromWords("PEXPIREAT", name, expiry));
        commands.Add(FromWords("RENAMENX", name, key));
        commands.Add(FromWords("UNLINK", name));
        var renamed = (await target.SendAsync(commands, cancellationToken))[^2];
        if (!renamed.IsError)
            return renamed.Integer == 1;

        // An expiry in the past deletes the copy, and a copy without elements has never existed.
        var mayBeGone = expiry > 0 || isEmpty;
        if (mayBeGone && renamed.Text == "ERR no such key")
            return null;
        throw new RedisErrorException($"RENAMENX at {target.Name}", renamed.Text);
    }

    /// <summary>Copies a string, a list or a sorted set, whose pieces are read by their position.</summary>
    private async Task<long> CopyRangesAsync(
        ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, string type, long step, long length)
    {
        var (_, read, add) = s_types[type];
        for (var offset = 0L; offset < length; offset += step)
        {
            RespWord[] scores = type == "zset" ? ["WITHSCORES"] : [];
            var reply = await ReadAsync(FromWords([read, key, offset, offset + step - 1, .. scores]));
            // ZADD wants each score before its member.
            RespValue[] piece = type switch
            {
                "string" => [reply],
                "zset" => [.. reply.Items.Reverse()],
                _ => [.. reply.Items],
            };
            if (piece is not [])
                await WriteAsync(FromWords([add, name, .. piece]));
        }

        return length;
    }

    /// <summary>Copies a set or a hash.</summary>
    /// <returns>The number of elements that were written and don't expire.</returns>
    private async Task<long> CopyByScanAsync(
        ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, string type, long step)
    {
        var (_, read, add) = s_types[type];
        var isHash = type == "hash";
        var cursor = "0";
        var persistent = 0L;
        do
        {
            var reply = await ReadAsync(FromWords(read, key, cursor, "COUNT", step));
            cursor = reply.Items[0].Text;
            var piece = reply.Items[1].Items;
            if (piece.Count == 0)
                continue;

            // The piece of a hash has alternating fields and values.
            var elements = isHash ? piece.Count / 2 : piece.Count;
            var expiries = isHash ? await ReadFieldExpiriesAsync(key, name, piece) : [];
            await target.ExecuteAsync([FromWords([add, name, .. piece]), .. expiries], cancellationToken);
            persistent += elements - expiries.Length;
        }
        while (cursor != "0");
        return persistent;
    }

    /// <returns>The commands that give the copies of the fields in a piece their expiries.</returns>
    private async Task<RespCommand[]> ReadFieldExpiriesAsync(
        ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, IReadOnlyList<RespValue> piece)
    {
        RespValue[] fields = [.. piece.Where((_, i) => i % 2 == 0)];
        var query = FromWords(["HPEXPIRETIME", key, "FIELDS", fields.Length, .. fields]);

        // The error of a server that doesn't know the command has no items.
        var times = (await source.SendAsync([query], cancellationToken))[0].Items;
        return
        [
            .. fields.Zip(times, (field, time) => (Name: field, Expiry: time.Integer))
                .Where(field => field.Expiry != DumpedKey.NoExpiry)
                .Select(field => FromWords("HPEXPIREAT", name, Math.Max(1, field.Expiry), "FIELDS", 1, field.Name)),
        ];
    }

    private Task<RespValue> ReadAsync(RespCommand command) => source.ExecuteAsync(command, cancellationToken);

    private Task<RespValue> WriteAsync(RespCommand command) => target.ExecuteAsync(command, cancellationToken);
}

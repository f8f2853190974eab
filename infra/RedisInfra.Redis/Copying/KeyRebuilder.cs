using System.Text;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using static RedisInfra.Redis.Resp.RespCommand;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Copies a key in pieces, by the commands of its type: for keys that are large, or in a format that the target doesn't
/// read. It is built under another name in the same slot, and renamed when it is whole.
/// </summary>
internal sealed class KeyRebuilder(KeyServer source, KeyServer target, CancellationToken token)
{
    /// <summary>The first part of the names of keys that aren't whole yet.</summary>
    public const string Unfinished = "redisinfra:unfinished:";

    private const int PieceBytes = 256 << 10, MostElements = 1000;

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

    /// <summary>A name for each slot. Two processes never have the same.</summary>
    private static readonly Lazy<byte[]?[]> s_names = new(() =>
    {
        var (names, run) = (new byte[]?[SlotRange.SlotCount], Guid.NewGuid());
        for (var (i, left) = (0, names.Length); left > 0; i++)
        {
            var name = Encoding.ASCII.GetBytes($"{Unfinished}{run:N}:{i}");
            if (Interlocked.CompareExchange(ref names[KeySlot.Compute(name)], name, null) is null)
                left--;
        }

        return names;
    });

    /// <summary>Whether it is a type of the servers themselves, and not of a module.</summary>
    public static bool Knows(string type) => s_types.ContainsKey(type);

    /// <summary>The name under which a key is built.</summary>
    public static ReadOnlyMemory<byte> NameFor(ReadOnlyMemory<byte> key) => s_names.Value[KeySlot.Compute(key.Span)];

    /// <returns>Whether it was added, or the target had such a key; null if it has expired meanwhile.</returns>
    /// <exception cref="IOException">The target has lost a part of it.</exception>
    public async Task<bool?> AddAsync(ReadOnlyMemory<byte> key, string type, long expiry, long bytes)
    {
        if ((await WriteAsync(FromWords("EXISTS", key))).Integer > 0)
            return false;
        var name = NameFor(key);
        var lengthOf = s_types[type].Length;
        var length = (await ReadAsync(FromWords(lengthOf, key))).Integer;
        var step = type == "string" ? PieceBytes : Math.Clamp(PieceBytes * length / (bytes + 1), 1, MostElements);
        var written = type switch
        {
            "stream" => await new StreamRebuilder(source, target, token).CopyAsync(key, name, step),
            "set" or "hash" => await ScanAsync(key, name, type, step),
            _ => await RangesAsync(key, name, type, step, length),
        };
        var found = (await WriteAsync(FromWords(lengthOf, name))).Integer;
        // A key that expires reads as an empty one from then on.
        var isWanted = (await ReadAsync(FromWords("EXISTS", key))).Integer > 0;
        if (isWanted && found < written)
            throw new IOException($"{target.Name} has {found} of {written} elements of a key that was copied");
        RespCommand[] finish = !isWanted ? [] :
            [.. expiry > 0 ? new[] { FromWords("PEXPIREAT", name, expiry) } : [], FromWords("RENAMENX", name, key)];
        return await target.SendAsync([.. finish, FromWords("UNLINK", name)], token) switch
        {
            [_] => null,
            [.., { IsError: false } renamed, _] => renamed.Integer == 1,
            [.., { Text: "ERR no such key" }, _] when expiry > 0 || written == 0 => null,
            var replies => throw new RedisErrorException($"RENAMENX at {target.Name}", replies[^2].Text),
        };
    }

    private async Task<long> RangesAsync(
        ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, string type, long step, long length)
    {
        var (_, read, add) = s_types[type];
        for (var at = 0L; at < length; at += step)
        {
            RespWord[] scores = type == "zset" ? ["WITHSCORES"] : [];
            var reply = await ReadAsync(FromWords([read, key, at, at + step - 1, .. scores]));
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

    /// <returns>The number of elements that were written and don't expire.</returns>
    private async Task<long> ScanAsync(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> name, string type, long step)
    {
        var (cursor, lasting, (_, read, add)) = ("0", 0L, s_types[type]);
        do
        {
            var reply = await ReadAsync(FromWords(read, key, cursor, "COUNT", step));
            cursor = reply.Items[0].Text;
            if (reply.Items[1].Items is not [_, ..] piece)
                continue;
            RespValue[] fields = [.. piece.Where((_, i) => type == "set" || i % 2 == 0)];
            // The error of a server that doesn't know the command has no items.
            var times = type == "set" ? [] : (await source.SendAsync(
                [FromWords(["HPEXPIRETIME", key, "FIELDS", fields.Length, .. fields])], token))[0].Items;
            RespCommand[] expiries =
            [
                .. fields.Zip(times).Where(field => field.Second.Integer != -1).Select(field =>
                    FromWords("HPEXPIREAT", name, Math.Max(1, field.Second.Integer), "FIELDS", 1, field.First)),
            ];
            await target.ExecuteAsync([FromWords([add, name, .. piece]), .. expiries], token);
            lasting += fields.Length - expiries.Length;
        }
        while (cursor != "0");
        return lasting;
    }

    private Task<RespValue> ReadAsync(RespCommand command) => source.ExecuteAsync(command, token);

    private Task<RespValue> WriteAsync(RespCommand command) => target.ExecuteAsync(command, token);
}

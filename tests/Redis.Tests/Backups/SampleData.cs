using System.Security.Cryptography;
using System.Text;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Backups;

/// <summary>Keys of every kind, and a digest of them that uses neither DUMP nor the code of a restore.</summary>
internal static class SampleData
{
    public const string Library = "#!lua name=shop\nredis.register_function('price', function() return 7 end)";

    private const long Later = 4_000_000_000_000;

    /// <summary>Keys of the size <c>large</c> are rebuilt by commands if maxmemory is small.</summary>
    public static async Task FillAsync(BackedUpServers servers, bool expiresFields = false)
    {
        RespCommand[] commands =
        [
            servers.Version == TestServers.Redis62
                ? RespCommand.Create("PING") : RespCommand.Create("FUNCTION", "LOAD", Library),
            RespCommand.OfBinary(["SET"], [new byte[] { 0, 255, 13, 10, (byte)'{' }, new byte[] { 0, 200 }]),
            RespCommand.Create("SET", "", ""),
            .. Lines(expiresFields).Select(line => RespCommand.Create(line.Split(' '))),
        ];
        // Each master of a cluster takes its own keys.
        for (var shard = 0; shard < servers.Shards; shard++)
        {
            var replies = await servers.SendAsync(shard, commands);
            Assert.Empty(replies.Where(reply => reply.ErrorCode is not ("" or "MOVED")).Select(reply => reply.Text));
        }
    }

    /// <summary>One line for each key, and the functions that every master has.</summary>
    public static async Task<List<string>> DigestAsync(BackedUpServers servers, params int[] masters)
    {
        List<string> lines = [], functions = [];
        foreach (var master in masters is [] ? Enumerable.Range(0, servers.Shards) : masters)
        {
            functions.Add(Text(await servers.SendAsync(master, "FUNCTION LIST WITHCODE")));
            foreach (var database in (await servers.InfoAsync(master)).Databases)
            {
                await servers.SendAsync(master, $"SELECT {database}");
                foreach (var key in (await servers.SendAsync(master, "KEYS *")).Items)
                    lines.Add($"{database} {Text(key)} {await ValueAsync(servers, master, key.Bytes)}");
                await servers.SendAsync(master, "SELECT 0");
            }
        }

        return [.. lines.Order(StringComparer.Ordinal), .. functions.Distinct()];
    }

    private static IEnumerable<string> Lines(bool expiresFields)
    {
        foreach (var i in Enumerable.Range(0, 600))
            yield return i % 3 == 0 ? $"SET key:{i} {i} PXAT {Later + i}" : $"SET key:{i} value-{i}";
        foreach (var (size, count) in new[] { ("small", 3), ("large", 4000) })
        {
            foreach (var i in Enumerable.Range(1, count))
            {
                var value = $"{i}".PadLeft(count == 3 ? 2 : 100, 'x');
                string[] adds =
                [
                    $"APPEND string:{size} {value}", $"RPUSH list:{size} {value}", $"SADD set:{size} {value}",
                    $"SADD numbers:{size} {i}", $"ZADD zset:{size} {i}.1 {value}", $"HSET hash:{size} f{i} {value}",
                    $"XADD stream:{size} {i}-1 a {value} a twice", $"PFADD count:{size} {i}",
                ];
                foreach (var add in adds)
                    yield return add;
            }

            string[] more =
            [
                $"PEXPIREAT list:{size} {Later}", $"ZADD zset:{size} -inf lowest", $"XDEL stream:{size} 2-1",
                $"XGROUP CREATE stream:{size} idle $", $"XGROUP CREATE stream:{size} work 0",
                $"XGROUP CREATECONSUMER stream:{size} work lazy",
                $"XREADGROUP GROUP work ann COUNT 2500 STREAMS stream:{size} >",
                $"XCLAIM stream:{size} work bob 0 1-1 RETRYCOUNT 7",
                .. expiresFields ? [$"HPEXPIREAT hash:{size} {Later} FIELDS 1 f2"] : Array.Empty<string>(),
            ];
            foreach (var line in more)
                yield return line;
        }

        yield return "XADD stream:empty MAXLEN 0 5-5 a b";
        yield return "XGROUP CREATE stream:new work 0 MKSTREAM";
    }

    private static async Task<string> ValueAsync(BackedUpServers servers, int master, ReadOnlyMemory<byte> key)
    {
        var type = (await AskAsync("TYPE")).Text;
        var parts = type switch
        {
            "string" => [Text(await AskAsync("GET"))],
            "list" => [Text(await AskAsync("LRANGE", "0 -1"))],
            "set" => (await AskAsync("SMEMBERS")).Items.Select(Text).Order(),
            "zset" => (await AskAsync("ZRANGE", "0 -1 WITHSCORES")).Items.Chunk(2).Select(
                pair => $"{Text(pair[0])} {(double.TryParse(pair[1].Text, out var score) ? score : pair[1].Text)}"),
            "hash" =>
            [
                .. (await AskAsync("HGETALL")).Items.Chunk(2).Select(pair => Text(RespValue.Create(pair))).Order(),
                (await AskAsync("HPEXPIRETIME", "FIELDS 1 f2")).Items is [{ Integer: > 0 } at] ? at.Text : "",
            ],
            "stream" => Stream(await AskAsync("XINFO STREAM", "FULL COUNT 0")),
            _ => [Text(await AskAsync("VEMB", "one"))],
        };
        var sum = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts)));
        return $"{type} {await AskAsync("PEXPIRETIME")} {Convert.ToHexString(sum)[..12]}";

        async Task<RespValue> AskAsync(string words, string after = "") => (await servers.SendAsync(
            master,
            [RespCommand.OfBinary(words.Split(' '), [key, .. after.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => (ReadOnlyMemory<byte>)Encoding.ASCII.GetBytes(word))])]))[0];
    }

    /// <summary>Without the times of deliveries.</summary>
    private static IEnumerable<string> Stream(RespValue full) =>
    [
        .. "entries last-generated-id max-deleted-entry-id entries-added".Split(' ').Select(full.Field).Select(Text),
        .. full.Field("groups").Items.SelectMany(group => (IEnumerable<string>)
        [
            $"{group.Field("name").Text} {group.Field("last-delivered-id").Text} {group.Field("entries-read").Text}",
            .. group.Field("pending").Items.Select(one => $"{one.Items[0].Text} {one.Items[1].Text} {one.Items[3]}"),
            .. group.Field("consumers").Items.Select(one => one.Field("name").Text),
        ]),
    ];

    private static string Text(RespValue value) => value.Kind switch
    {
        RespKind.Array => $"[{string.Join(',', value.Items.Select(Text))}]",
        RespKind.Error => throw new InvalidOperationException(value.Text),
        RespKind.Integer => value.Text,
        _ => Encoding.Latin1.GetString(value.Bytes.Span),
    };
}

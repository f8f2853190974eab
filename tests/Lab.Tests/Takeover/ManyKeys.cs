using RedisInfra.Admin.Takeover;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Takeover;

/// <summary>Keys of all types, and a digest that the servers compute with a script, not with DUMP.</summary>
internal sealed class ManyKeys(CliProject project, ServerAccess access, int serverPort = 6379)
{
    private const string Library = "#!lua name=shop\nredis.register_function('price', function() return 7 end)";

    private const string Script = """
        #!lua flags=no-writes,allow-cross-slot-keys
        local page = redis.call('SCAN', ARGV[1], 'MATCH', 'k:*', 'COUNT', 5000)
        local reads = { string = {'GET'}, list = {'LRANGE', 0, -1}, set = {'SMEMBERS'}, hash = {'HGETALL'},
          zset = {'ZRANGE', 0, -1, 'WITHSCORES'}, stream = {'XRANGE', '-', '+'} }
        local sum = 0
        for _, key in ipairs(page[2]) do
          local kind = redis.call('TYPE', key).ok
          local value = { key, redis.call('TTL', key) > 0, redis.call(reads[kind][1], key, unpack(reads[kind], 2)) }
          if kind == 'stream' then value[4] = redis.call('XPENDING', key, 'work') end
          sum = sum + tonumber(string.sub(redis.sha1hex(cjson.encode(value)), 1, 8), 16)
        end
        return { page[1], #page[2], sum }
        """;

    /// <summary>At our servers, only the administrator may read and load functions.</summary>
    public static async Task<ManyKeys> OfOursAsync(
        CliProject project, string deployment, ServerAccess access, int serverPort = 6379) =>
        new(project, access with { Login = await project.AdminLoginAsync(deployment) }, serverPort);

    /// <summary>Sends all keys to each master. That of a cluster takes its own.</summary>
    public async Task FillAsync(string pods, int count) => await Task.WhenAll(
        (await MastersAsync(pods)).Select(master => FillAsync(master, serverPort, count, isProxy: false)));

    public async Task FillAsync(string host, int port, int count, bool isProxy)
    {
        await Poll.UntilAsync(
            async () => await Record.ExceptionAsync(async () => await (await ConnectAsync(host, port)).DisposeAsync())
                is null,
            Poll.Healing, () => $"a connection to {host}");
        await using var server = await ConnectAsync(host, port);
        if (!isProxy)
            await server.ExecuteAsync(default, "FUNCTION", "LOAD", Library);
        foreach (var lines in Enumerable.Range(0, count).SelectMany(i => Lines(i, isProxy)).Chunk(isProxy ? 200 : 5000))
        {
            var replies = await server.ExecuteManyAsync([.. lines.Select(line => RespCommand.Create(line.Split(' ')))]);
            Assert.Empty(replies.Where(reply => reply.ErrorCode is not ("" or "MOVED")).Select(reply => reply.Text));
        }
    }

    /// <summary>The number of keys, their checksum, and whether all masters have the library (1) or not (0).</summary>
    public async Task<(long Keys, long Sum, int Libraries)> DigestAsync(string pods)
    {
        var (keys, sum, libraries) = (0L, 0L, new List<int>());
        foreach (var master in await MastersAsync(pods))
        {
            await using var server = await ConnectAsync(master, serverPort);
            libraries.Add((await server.ExecuteAsync(default, "FUNCTION", "LIST", "LIBRARYNAME", "shop")).Items.Count);
            for (var cursor = ""; cursor != "0";)
            {
                var page = (await server.ExecuteAsync(default, "EVAL", Script, "0", cursor is "" ? "0" : cursor)).Items;
                (cursor, keys, sum) = (page[0].Text, keys + page[1].Integer, sum + page[2].Integer);
            }
        }

        return (keys, sum, libraries.Min());
    }

    private static string[] Lines(int i, bool isProxy) => (i % 20) switch
    {
        0 when i % 10_000 == 0 && !isProxy =>
            [$"XADD k:{i} 1-1 a {i}", $"XGROUP CREATE k:{i} work 0", $"XREADGROUP GROUP work ann STREAMS k:{i} >"],
        1 => [$"RPUSH k:{i} a {i}"],
        2 => [$"SADD k:{i} 1 {i}"],
        3 => [$"HSET k:{i} a {i}"],
        4 => [$"ZADD k:{i} 1.5 a {i} b"],
        5 => [$"SET k:{i} {i} EX 90000"],
        _ => [$"SET k:{i} value-{i}"],
    };

    private async Task<List<string>> MastersAsync(string pods)
    {
        var masters = new List<string>();
        foreach (var pod in await project.PodsAsync(pods))
        {
            await using var server = await ConnectAsync(pod.Address, serverPort);
            if ((await server.ExecuteAsync(default, "ROLE")).Items[0].Text == "master")
                masters.Add(pod.Address);
        }

        return masters;
    }

    private Task<RespConnection> ConnectAsync(string host, int port) => access.ConnectAsync(new(host, port), default);
}

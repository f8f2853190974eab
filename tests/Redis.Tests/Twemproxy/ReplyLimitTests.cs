using RedisInfra.Components;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Twemproxy;

/// <summary>Large pipelines through a real nutcracker, to a server with the limits of a shard of 256Mi.</summary>
public sealed class ReplyLimitTests : IAsyncLifetime
{
    private static readonly string s_value = new('x', 1 << 20);

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(120));
    private PlainServers _servers = null!;

    public async Task InitializeAsync() => _servers = await PlainServers.StartAsync(1, _deadline.Token);

    public async Task DisposeAsync()
    {
        await _servers.DisposeAsync();
        _deadline.Dispose();
    }

    [Theory]
    [InlineData(26)]
    [InlineData(48)]
    public async Task Pipeline_WithinTheLimit_GetsAllReplies_AndEvictsNothing(int count)
    {
        var replies = await ReadThroughProxyAsync(count);

        Assert.All(replies, reply => Assert.Equal(s_value.Length, reply.Text.Length));
        Assert.Equal(1, (await _servers.SendAsync(0, _deadline.Token, "DBSIZE")).Integer);
    }

    /// <summary>Without a limit, these replies would need more memory than the shard has.</summary>
    [Fact]
    public async Task Pipeline_BeyondTheLimit_Fails_AndTheShardKeepsItsKeys()
    {
        var replies = await ReadThroughProxyAsync(300);

        Assert.Contains(replies, reply => reply.IsError);
        Assert.Equal(1, (await _servers.SendAsync(0, _deadline.Token, "DBSIZE")).Integer);
    }

    /// <summary>Sends a pipeline of GETs of 1 MiB each, and checks that the proxy serves afterwards.</summary>
    private async Task<RespValue[]> ReadThroughProxyAsync(int count)
    {
        await SetLimitsAsync();
        var pool = _servers.Pool(1) with { TimeoutMs = 60_000 };
        using var proxy = await Nutcracker.StartAsync(_servers.Folder, _deadline.Token, pool);
        await using var client = await Nutcracker.ConnectAsync(pool, _deadline.Token);
        await client.ExecuteAsync(_deadline.Token, "SET", "large", s_value);

        var replies = await client.ExecuteManyAsync(
            [.. Enumerable.Repeat(RespCommand.Create("GET", "large"), count)], TimeSpan.FromSeconds(90),
            _deadline.Token);

        Assert.Equal(s_value.Length, (await client.ExecuteAsync(_deadline.Token, "STRLEN", "large")).Integer);
        return replies;
    }

    private async Task SetLimitsAsync()
    {
        var conf = new RedisConf();
        conf.Budget(new ServerConfigValues(Quantity.Parse("256Mi"), null, [], []) { IsBehindTwemproxy = true });
        conf.Line("maxmemory-policy", "allkeys-lru");
        foreach (var (directive, value) in ConfigText.Settings($"{conf}"))
        {
            var reply = await _servers.SendAsync(0, _deadline.Token, "CONFIG", "SET", directive, value);
            Assert.False(reply.IsError, reply.Text);
        }
    }
}

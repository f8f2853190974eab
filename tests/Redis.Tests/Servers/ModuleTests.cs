using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Servers;

/// <summary>Modules, with the one that Debian has (package redis-redisearch).</summary>
public sealed class ModuleTests : IAsyncLifetime
{
    private const string Search = "/usr/lib/redis/modules/redisearch.so";

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly LocalPod _server = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        _deadline.Dispose();
    }

    /// <summary>The server that carries data over has to know their types as well.</summary>
    [Fact]
    public async Task Start_DeclaredModule_IsLoadedWithItsArgumentsAndItsDataIsCarriedOver()
    {
        _server.Modules = [new RedisModule(Search, "MAXEXPANSIONS 7")];
        await _server.StartAsync(RedisPersistence.Rdb(), _deadline.Token);
        await SendAsync("FT.CREATE books SCHEMA title TEXT");
        await SendAsync("FT.ADD books 1 1.0 FIELDS title redis");
        await _server.StopAsync(_deadline.Token);

        await _server.StartAsync(RedisPersistence.Aof(), _deadline.Token);

        Assert.Equal(1, (await SendAsync("FT.SEARCH books redis NOCONTENT")).Items[0].Integer);
        var loaded = Assert.Single((await SendAsync("MODULE LIST")).Items);
        Assert.Equal(["MAXEXPANSIONS", "7"], loaded.Items[^1].Items.Select(item => item.Text));
    }

    private async Task<RespValue> SendAsync(string command)
    {
        var reply = Assert.Single(await _server.SendAsync(_deadline.Token, RespCommand.Create(command.Split(' '))));
        Assert.False(reply.IsError, reply.Text);
        return reply;
    }
}

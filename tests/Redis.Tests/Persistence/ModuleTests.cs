using Redis.Tests.Agents;
using RedisInfra.Components;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Persistence;

/// <summary>The modules of an image, with the one that Debian has (package redis-redisearch).</summary>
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
    public async Task Start_ModulesOfTheImage_AreLoadedAndTheirDataIsCarriedOver()
    {
        Add("search.so", File.ReadAllBytes(Search), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Add("not-executable.so", File.ReadAllBytes(Search), UnixFileMode.UserRead);
        Add("empty.so", [], UnixFileMode.UserRead | UnixFileMode.UserExecute);
        await _server.StartAsync(RedisPersistence.Rdb(), _deadline.Token);
        await SendAsync("FT.CREATE books SCHEMA title TEXT");
        await SendAsync("FT.ADD books 1 1.0 FIELDS title redis");
        await _server.StopAsync(_deadline.Token);

        await _server.StartAsync(RedisPersistence.Aof(), _deadline.Token);

        Assert.Equal(1, (await SendAsync("FT.SEARCH books redis NOCONTENT")).Items[0].Integer);
    }

    /// <summary>Twice would keep the server from starting.</summary>
    [Fact]
    public async Task Start_ADeclaredModuleThatTheImageBringsToo_IsLoadedOnceWithItsArguments()
    {
        var path = Add(
            "search.so", File.ReadAllBytes(Search), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        _server.Modules = [new RedisModule(path, "MAXEXPANSIONS 7")];

        await _server.StartAsync(RedisPersistence.None, _deadline.Token);

        var loaded = Assert.Single((await SendAsync("MODULE LIST")).Items);
        Assert.Equal(["MAXEXPANSIONS", "7"], loaded.Items[^1].Items.Select(item => item.Text));
    }

    private async Task<RespValue> SendAsync(string command)
    {
        var reply = Assert.Single(await _server.SendAsync(_deadline.Token, RespCommand.Create(command.Split(' '))));
        Assert.False(reply.IsError, reply.Text);
        return reply;
    }

    private string Add(string name, byte[] content, UnixFileMode mode)
    {
        Directory.CreateDirectory(_server.ImageModules);
        var path = Path.Combine(_server.ImageModules, name);
        File.WriteAllBytes(path, content);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, mode);
        return path;
    }
}

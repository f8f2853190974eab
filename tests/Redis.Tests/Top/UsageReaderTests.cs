using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Top;
using RedisInfra.Model.Top;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Top;

public sealed class UsageReaderTests : IAsyncLifetime, IDisposable
{
    private const string Newest = TestServers.Redis88;
    private const string ManyKeys = "for i = 1, 5000 do redis.call('SET', '{many}' .. i, 'x') end";

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(2));
    private UsageReader _reader = new(3, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1), TimeProvider.System);
    private RedisServers _servers = null!;
    private ClusterConnections _client = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _client.DisposeAsync();
        await _servers.DisposeAsync();
    }

    public void Dispose() => _deadline.Dispose();

    [PinnedServersTheory]
    [InlineData(TestServers.System, false)]
    [InlineData(TestServers.Redis74, false)]
    [InlineData(TestServers.Redis86, true)]
    [InlineData(Newest, true)]
    [InlineData(TestServers.Valkey91, false)]
    public async Task ReadAsync_KeysInTwoDatabases_FindsTheLargestWithoutTouchingThem(string version, bool hasHotKeys)
    {
        await StartAsync(version);
        await SendAsync("EVAL", ManyKeys, "0");
        await SendAsync("SELECT", "9");
        await SendAsync("EVAL", @"for i = 1, 20000 do redis.call('HSET', '\255\0\27', i, i) end", "0");
        await SendAsync("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "lfu-log-factor", "0");
        await SendAsync("SET", "cold", new string('x', 10_000));
        var frequency = (await SendAsync("OBJECT", "FREQ", "cold")).Integer;

        var usage = await ReadAsync(() => SendAsync("SETRANGE", "hot", "5000", "x"));

        Assert.Null(usage.Failure);
        var scan = usage.Scan!;
        Assert.Equal((true, 5003L), (scan.IsComplete, scan.MeasuredKeys));
        Assert.Equal([255, 0, 27], scan.Keys[0].Name.ToArray());
        Assert.Equal((9, "hash"), (scan.Keys[0].Database, scan.Keys[0].Type));
        Assert.Equal(5000, Assert.Single(scan.Tags).Keys);
        Assert.InRange(usage.Load!.CommandsPerSecond, 0, 10);
        Assert.InRange((await SendAsync("OBJECT", "FREQ", "cold")).Integer, 0, frequency);
        if (!hasHotKeys)
        {
            Assert.Contains("needs Redis 8.6", usage.WhyNoHotKeys);
            return;
        }

        Assert.Equal("hot"u8.ToArray(), Assert.Single(usage.HotKeys!).Name.ToArray());
        Assert.True((await SendAsync("HOTKEYS", "GET")).IsNull);
    }

    [Fact]
    public async Task ReadAsync_ScanTimeIsUp_IsIncomplete()
    {
        await StartAsync(TestServers.System);
        await SendAsync("EVAL", ManyKeys, "0");
        _reader = _reader with { ScanTime = TimeSpan.Zero };

        var scan = (await ReadAsync()).Scan!;

        Assert.False(scan.IsComplete);
        Assert.InRange(scan.MeasuredKeys, 1, 2000);
    }

    [Fact]
    public async Task ReadAsync_SizesAreRefused_IsAFailureAndNoEmptyResult()
    {
        await StartAsync(TestServers.System);
        await SendAsync("SET", "a", "1");
        await SendAsync("ACL", "SETUSER", "default", "-memory");

        var usage = await ReadAsync();

        Assert.Contains("NOPERM", usage.Failure);
        Assert.Null(usage.Scan);
        Assert.NotNull(usage.Load);
    }

    [PinnedServersTheory]
    [InlineData("noeviction")]
    [InlineData("allkeys-lru")]
    public async Task ReadAsync_NearlyFullServer_TracksNoHotKeysAndEvictsNothing(string policy)
    {
        await StartAsync(Newest);
        await SendAsync("EVAL", ManyKeys, "0");
        var used = (await _client.At(_servers.Started[0]).InfoAsync("memory", _deadline.Token)).Number("used_memory");
        await SendAsync("CONFIG", "SET", "maxmemory-policy", policy, "maxmemory", $"{used + 800_000}");

        var usage = await ReadAsync();

        Assert.Contains("too close to its maxmemory", usage.WhyNoHotKeys);
        Assert.Equal(5000, usage.Scan!.MeasuredKeys);
        Assert.Equal(5000, (await SendAsync("DBSIZE")).Integer);
    }

    [PinnedServersTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ReadAsync_SessionOfAnotherClient_IsLeftAlone(bool isActive)
    {
        await StartAsync(Newest);
        await StartOtherSessionAsync();
        if (!isActive)
            await SendAsync("HOTKEYS", "STOP");

        var usage = await ReadAsync();

        Assert.Contains(isActive ? "another client" : "would be lost", usage.WhyNoHotKeys);
        await AssertOtherSessionAsync(isActive);
    }

    [PinnedServersTheory]
    [InlineData(Newest)]
    public async Task ReadAsync_AnotherClientReplacesOurSession_LeavesTheNewSessionAlone(string version)
    {
        await StartAsync(version);

        var usage = await ReadAsync(async () =>
        {
            await SendAsync("HOTKEYS", "STOP");
            // Sessions are told apart by the millisecond of their start, and this script takes longer.
            await SendAsync("EVAL", ManyKeys, "0");
            await StartOtherSessionAsync();
        });

        Assert.Null(usage.HotKeys);
        await AssertOtherSessionAsync(isActive: true);
    }

    [PinnedServersTheory]
    [InlineData(Newest)]
    public async Task ReadAsync_Cancelled_RemovesOurSession(string version)
    {
        await StartAsync(version);
        _reader = _reader with { LoadTime = TimeSpan.FromHours(1) };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => ReadAsync(async () =>
        {
            Assert.False((await SendAsync("HOTKEYS", "GET")).IsNull);
            await _deadline.CancelAsync();
        }));

        Assert.True((await SendAsync("HOTKEYS", "GET")).IsNull);
    }

    private async Task StartAsync(string version)
    {
        _servers = await RedisServers.StartVersionAsync(version, 1, 0, "--cluster-enabled", "no");
        _client = _servers.Connect();
    }

    private Task<RespValue> StartOtherSessionAsync() =>
        SendAsync("HOTKEYS", "START", "METRICS", "1", "CPU", "SAMPLE", "7");

    private async Task AssertOtherSessionAsync(bool isActive)
    {
        var session = (await SendAsync("HOTKEYS", "GET")).Items[0];
        Assert.Equal(7, session.Field("sample-ratio").Integer);
        Assert.Equal(isActive, session.Field("tracking-active").Integer == 1);
    }

    private Task<RespValue> SendAsync(params string[] words) =>
        _client.At(_servers.Started[0]).ExecuteAsync(RespCommand.Create(words), CancellationToken.None);

    /// <param name="meanwhile">Runs after HOTKEYS START, or after the server has refused HOTKEYS.</param>
    private async Task<ShardUsage> ReadAsync(Func<Task>? meanwhile = null)
    {
        await using var connections = _servers.Connect();
        var server = new KeyServer("cache-0", async (commands, cancellationToken) =>
        {
            var replies = await connections.SendAsync(_servers.Started[0], commands, default, cancellationToken);
            var hasBegun = commands[0].Name.StartsWith("HOTKEYS", StringComparison.Ordinal) && !replies[0].IsNull;
            if (hasBegun && Interlocked.Exchange(ref meanwhile, null) is { } action)
                await action();
            return replies;
        });
        return await _reader.ReadAsync(new("cache", "cache-0", "{}"), server, _deadline.Token);
    }
}

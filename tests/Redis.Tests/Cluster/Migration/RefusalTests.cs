using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster.Migration;

/// <summary>What must not be done, or can't work, is refused before anything is touched.</summary>
public sealed class RefusalTests : IAsyncLifetime
{
    private MoveCluster _cluster = null!;

    public async Task InitializeAsync() => _cluster = await MoveCluster.StartAsync(access: new ClusterAccess());

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task RunAsync_BelowThreeMasters_IsRefused()
    {
        var remaining = DesiredCluster.Remaining("cache", _cluster.Members.Where(member => member.Shard < 2));
        var request = new RebalanceRequest(remaining)
        {
            Leaving = [.. _cluster.Members.Where(member => member.Shard >= 2)],
        };

        await RefusedAsync("RI3201", request);
    }

    /// <summary>Hazard 10.</summary>
    [Theory]
    [InlineData("noeviction")]
    [InlineData("allkeys-lru")]
    public async Task RunAsync_NoRoomAtTheDestination_IsRefused(string policy)
    {
        await _cluster.Keys.FillAsync(2000);
        var destination = _cluster.Master(3);
        var info = InfoText.Parse((await _cluster.SendAsync(destination, "INFO", "memory")).Text);
        await _cluster.SendAsync(destination, "CONFIG", "SET", "maxmemory", $"{info.Number("used_memory") + 300_000}",
            "maxmemory-policy", policy);

        await RefusedAsync("RI3206", _cluster.Out);
    }

    /// <summary>The keys alone would fit. But they also fill the replication backlog of their new master.</summary>
    [Fact]
    public async Task RunAsync_BacklogWouldTakeTheRoom_IsRefused()
    {
        await _cluster.DisposeAsync();
        _cluster = await MoveCluster.StartAsync(replicas: 1);
        await _cluster.Keys.FillAsync(2000);
        await _cluster.SendAsync(_cluster.Master(3), "CONFIG", "SET", "maxmemory", "32mb", "repl-backlog-size", "30mb");

        await RefusedAsync("RI3206", _cluster.Out);
    }

    /// <summary>Hazard 9.</summary>
    [Fact]
    public async Task RunAsync_AKeyTooBig_IsRefused()
    {
        await _cluster.SendAsync(_cluster.Master(0), "SET", "{06S}", new string('x', 3_000_000));
        var request = _cluster.Out with
        {
            Desired = _cluster.Desired(4).WithWeights([0, 1, 1, 1]),
            MaxKeyBytes = 2_000_000,
        };

        await RefusedAsync("RI3207", request);
    }

    /// <summary>A sample of the keys wouldn't find it.</summary>
    [Fact]
    public async Task RunAsync_OneOfManyKeysIsTooLargeForTheMemory_IsRefused()
    {
        const string Fill = "for i = 1, 5000 do redis.call('SET', KEYS[1] .. i, 1) end "
            + "for i = 1, 300 do redis.call('RPUSH', KEYS[1] .. 'big', string.rep('x', 100000)) end";
        await _cluster.SendAsync(_cluster.Master(0), "EVAL", Fill, "1", "{06S}");
        await _cluster.SendAsync(_cluster.Master(0), "CONFIG", "SET", "maxmemory", "128mb");
        var request = _cluster.Out with { Desired = _cluster.Desired(4).WithWeights([0, 1, 1, 1]) };

        Assert.Contains("key “{06S}big” at cache-0-0 takes", await RefusedAsync("RI3217", request));
    }

    [Fact]
    public async Task RunAsync_SomebodyElseMovesSlots_IsRefused()
    {
        var tag = await _cluster.UnusedTagAsync(_cluster.Master(0));
        await _cluster.OpenAsync(KeySlot.Compute(tag), _cluster.Master(0), _cluster.Master(1));
        using var end = CancellationTokenSource.CreateLinkedTokenSource(_cluster.Token);
        await using var theirs = _cluster.Servers.Connect();
        var other = MoveOnAsync(theirs, _cluster.Master(0), $"{{{tag}}}", end.Token);

        Assert.Contains("another client is moving", await RefusedAsync("RI3255", _cluster.Out));

        await end.CancelAsync();
        await other;
    }

    [Fact]
    public async Task RunAsync_WrongPassword_IsRefused()
    {
        await using var nodes = _cluster.Servers.Connect(new ClusterAccess { Password = "wrong" });

        await RefusedAsync("RI3002", _cluster.Out, nodes: nodes);
    }

    [Fact]
    public async Task RunAsync_AMemberDoesNotAnswer_NothingIsTouched()
    {
        _cluster.Servers.Of(_cluster.Master(2)).Kill();
        var watch = _cluster.Watch();

        var stopped = await Assert.ThrowsAsync<MoveStoppedException>(() => _cluster.MoveAsync(
            _cluster.Out, new MoveOptions { StallTimeout = TimeSpan.FromSeconds(3) }, watch));

        Assert.Contains("Nothing was changed", stopped.Message);
        Assert.Contains("cache-2-0", stopped.Message);
        OnlyRead(watch);
    }

    [Fact]
    public async Task RunAsync_NotACluster_IsRefused()
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-test-").FullName;
        var port = FreePorts.Next();
        using var alone = RedisServer.Start(folder, port, "--port", $"{port}", "--save", "", "--bind", "127.0.0.1");
        await alone.WaitUntilListeningAsync(_cluster.Token);
        var members = _cluster.Members.Select(member => member.Shard == 3 ? member with { Port = port } : member);

        await using var nodes = _cluster.Servers.Connect();

        await RefusedAsync("RI3003", new(DesiredCluster.Create("cache", members)), nodes: nodes);

        alone.Kill();
        Directory.Delete(folder, recursive: true);
    }

    private async Task<string> RefusedAsync(string code, RebalanceRequest request, INodes? nodes = null)
    {
        var before = ClusterFingerprint.Compute(await _cluster.ObserveAsync());
        var watch = new WatchedNodes(nodes ?? _cluster.Nodes);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => _cluster.MoveAsync(request, nodes: watch));

        Assert.Contains(refused.Diagnostics, diagnostic => diagnostic.Code == code);
        Assert.Equal(before, ClusterFingerprint.Compute(await _cluster.ObserveAsync()));
        OnlyRead(watch);
        return refused.Message;
    }

    private static void OnlyRead(WatchedNodes watch) => Assert.DoesNotContain(watch.Sent, sent =>
        sent.Is("CLUSTER", "SETSLOT") || sent.Is("MIGRATE") || sent.Is("CONFIG", "SET")
        || sent.Is("FUNCTION", "LOAD"));

    /// <summary>As another tool does: MIGRATE after MIGRATE.</summary>
    private static async Task MoveOnAsync(
        INodes nodes, Member at, string key, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await nodes.SendAsync(at, [RespCommand.Create("MIGRATE", "127.0.0.1", "1", "", "0", "10", "KEYS", key)],
                default, CancellationToken.None);
            await Task.Delay(50, CancellationToken.None);
        }
    }
}

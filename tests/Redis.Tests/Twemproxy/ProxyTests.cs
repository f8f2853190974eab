using System.Net.Sockets;
using System.Text.RegularExpressions;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Twemproxy;

/// <summary>A proxy with its agent and Debian's nutcracker, in front of servers on loopback.</summary>
public sealed partial class ProxyTests : IAsyncLifetime
{
    private const string Password = LocalPod.Password;

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(120));
    private readonly LocalPod _pod = new() { Kind = ServerKind.Proxy, HangSeconds = 10 };
    private readonly List<RedisServer> _servers = [];
    private readonly int _port = FreePorts.Next();
    private readonly Dictionary<string, string> _files = new() { ["password"] = Password, ["ca.crt"] = "" };

    private CancellationToken Token => _deadline.Token;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _servers.ForEach(server => server.Dispose());
        await _pod.DisposeAsync();
        _deadline.Dispose();
    }

    /// <summary>Whatever can be declared, nutcracker accepts.</summary>
    [Fact]
    public async Task Start_EveryHashAndDistribution_IsAccepted()
    {
        await StartShardsAsync(1);
        var rings =
            from hash in Enum.GetValues<TwemproxyHash>()
            from distribution in Enum.GetValues<TwemproxyDistribution>()
            select new TwemproxyServerPoolArgs
            {
                Name = $"p{(int)hash}x{(int)distribution}",
                Port = FreePorts.Next(),
                Shards = 8,
                Hash = hash,
                Distribution = distribution,
                HashTag = hash == TwemproxyHash.Md5 ? null : "\"\\",
                Weights = new Dictionary<int, int> { [7] = 1000 },
                Timeout = hash == TwemproxyHash.Md5 ? null : TimeSpan.FromMilliseconds(400),
                EjectAfterFailures = hash == TwemproxyHash.Md5 ? 3 : null,
                Preconnect = true,
            };

        await StartAsync(new TwemproxyPoolArgs { Pools = [.. rings] });
    }

    /// <summary>A few servers have all names. The larger heap is what .NET takes of the default of 64Mi.</summary>
    [Theory]
    [InlineData(ShardLayout.MaxCount / 2, 24)]
    [InlineData(ShardLayout.MaxCount, 48)]
    public async Task Start_ManyShards_NeedsMemoryInProportion(int shards, int heapMebibytes)
    {
        await StartShardsAsync(4);
        var args = Args();
        args.Pools[0].Shards = shards;
        // The stored ring has as many bytes as one with the names of pods.
        var servers = Enumerable.Range(0, shards).Select(shard => new RingServer(
            $"cache-alpha-{shard}".PadRight(45, 'x'), "127.0.0.1", _servers[shard % _servers.Count].Port, 1));
        await SayAsync(new RingFence(1, IsClosed: false, new RingPool("alpha", [.. servers]), Other: null), 0, 1, 2, 3);
        _pod.Environment["DOTNET_GCHeapHardLimit"] = $"{heapMebibytes << 20:x}";

        await StartAsync(args);

        Assert.Equal("OK", await CliAsync("SET", "key", "value"));
        Assert.Equal(AgentOutcome.Done, await FollowAsync(isClosed: false));
    }

    [Fact]
    public async Task Start_WhatNutcrackerRefuses_IsNeverReady()
    {
        await StartShardsAsync(1);

        await CreateAsync(Config(Args()).Replace("timeout: 10000", "timeout: never"));

        await _pod.UntilLoggedAsync("nutcracker doesn't start", Token);
        Assert.False(await _pod.IsReadyAsync(Token));
    }

    [Fact]
    public async Task Start_ServesWithThePassword_IsReadyThroughRedisOnly_AndEndsOnSigterm()
    {
        await StartShardsAsync(2);
        await StartAsync(Args());

        Assert.Equal("OK", await CliAsync("SET", "{user:7}:a", "1"));
        Assert.Equal("1", await CliAsync("-h", "::1", "GET", "{user:7}:a"));

        // Without a shard it isn't ready, and lives on. One is enough, whichever.
        foreach (var server in _servers)
        {
            _servers.ForEach(one => one.Kill());
            await UntilSaysAsync("no shard answers");
            server.Restart();
            await _pod.UntilReadyAsync(true, Token);
        }

        Assert.DoesNotContain("\"stop\"", _pod.Log);
        Assert.Equal(0, Signals.Kill(_pod.Server!.Id, 15));
        await UntilSaysAsync("the proxy's container doesn't run");
        await Assert.ThrowsAsync<InvalidOperationException>(() => CliAsync("PING"));
    }

    [Fact]
    public async Task Start_RulesOnlyAllowSomeKeys_IsReady()
    {
        await StartShardsAsync(1);
        await CliAsync("-p", $"{_servers[0].Port}", "ACL", "SETUSER", "default", "resetkeys", "~app:*");

        await StartAsync(Args());

        Assert.StartsWith("NOPERM", await CliAsync("GET", "other"));
    }

    [Fact]
    public async Task Start_TwoPools_ServesBoth()
    {
        await StartShardsAsync(1);
        var (args, port) = (Args(), FreePorts.Next());
        var beta =
            new TwemproxyServerPoolArgs { Name = "beta", Port = port, Shards = 1, Timeout = args.Pools[0].Timeout };
        await StartAsync(new TwemproxyPoolArgs { Pools = [args.Pools[0], beta] });

        Assert.Equal("OK", await CliAsync("SET", "a", "1"));
        Assert.Equal("1", await CliAsync("-p", $"{port}", "GET", "a"));
    }

    /// <summary>Only the clients of an unreachable shard wait for the timeout.</summary>
    [Fact]
    public async Task Start_AnUnreachableShard_IsAnErrorAfterTheTimeout()
    {
        await StartShardsAsync(1);
        await StartAsync(Args(TwemproxyDefaults.Timeout));

        _servers[0].Suspend();
        var answer = await CliAsync("GET", "a");
        _servers[0].Continue();

        Assert.Contains("timed out", answer);
    }

    /// <summary>A proxy with an old configuration serves what the shards say, and nothing while they say so.</summary>
    [Fact]
    public async Task Start_ShardsSayAnotherRing_ThatIsServed_AndTheNewestWordCounts()
    {
        await StartShardsAsync(3);
        var all = Ring(0, 1, 2);
        await SayAsync(new RingFence(7, false, Ring(1), all), 0, 1);
        await SayAsync(new RingFence(6, true, all, null), 2);
        await StartAsync(Args());
        Assert.Equal("OK", await CliAsync("SET", "{a}", "1"));
        Assert.Equal("OK", await CliAsync("SET", "{b}", "1"));
        Assert.Equal("0 2 0", await KeysAsync());

        Assert.Equal(AgentOutcome.Unavailable, await FollowAsync(isClosed: true));
        await SayAsync(new RingFence(8, true, Ring(1), all), 2);
        Assert.Equal(AgentOutcome.Done, await FollowAsync(isClosed: true));
        await Assert.ThrowsAsync<InvalidOperationException>(() => CliAsync("GET", "{a}"));
        await UntilSaysAsync("no pool may be served: alpha: it is closed while keys move");

        // By itself.
        await SayAsync(new RingFence(9, false, Ring(2), null), 0, 1, 2);
        await _pod.UntilReadyAsync(true, Token);
        Assert.Equal("OK", await CliAsync("SET", "{c}", "1"));
        Assert.Equal("0 2 1", await KeysAsync());

        await SayAsync(new RingFence(10, false, Ring(1), null), 1);
        Assert.Equal(AgentOutcome.Done, await FollowAsync(isClosed: false));
        Assert.Equal("1", await CliAsync("GET", "{a}"));
    }

    /// <summary>Two that come back from old snapshots, or none at all, must not decide for the others.</summary>
    [Fact]
    public async Task Start_LessThanHalfOfTheShardsAnswer_WaitsForMore()
    {
        await StartShardsAsync(3);
        _servers[0].Kill();
        _servers[1].Kill();
        await CreateAsync(Config(Args()));
        await UntilSaysAsync("only 1 of 3 shards answer");

        _servers[1].Restart();

        await _pod.UntilReadyAsync(true, Token);
    }

    private RingPool Ring(params int[] shards) => new(
        "alpha", [.. shards.Select(i => new RingServer($"cache-alpha-{i}", "127.0.0.1", _servers[i].Port, 1))])
    {
        HashTag = "{}",
    };

    private async Task SayAsync(RingFence fence, params int[] shards)
    {
        foreach (var shard in shards)
        {
            await using var server = await RespConnection.ConnectAsync(
                new()
                {
                    Name = "shard",
                    Password = Password,
                    Connect = _ => new(new TcpClient("127.0.0.1", _servers[shard].Port).GetStream()),
                },
                Token);
            await server.ExecuteAsync(ServerMarker.Fence.Write(RingFenceText.Format(fence)), Token);
        }
    }

    /// <summary>How many keys each shard has.</summary>
    private async Task<string> KeysAsync() =>
        string.Join(' ', await Task.WhenAll(Enumerable.Range(0, _servers.Count).Select(i => ShardAsync(i, "DBSIZE"))));

    private async Task<string> ShardAsync(int shard, params string[] words) => (await RedisCli.RunAsync(_deadline.Token,
        ["-p", $"{_servers[shard].Port}", "--pass", Password, "--no-auth-warning", .. words])).Trim();

    /// <summary>With a timeout that no shard misses only because the machine is busy.</summary>
    private TwemproxyPoolArgs Args(TimeSpan? timeout = null) => new()
    {
        Pools =
        [
            new TwemproxyServerPoolArgs
            {
                Name = "alpha", Port = _port, Shards = Math.Max(1, _servers.Count),
                Timeout = timeout ?? TimeSpan.FromSeconds(10),
            },
        ],
    };

    private async Task StartShardsAsync(int count)
    {
        for (var shard = 0; shard < count; shard++)
        {
            var (port, proxy) = (FreePorts.Next(), AccessFiles.PasswordOf(SystemUser.Proxy));
            _servers.Add(RedisServer.Start(
                _pod.PathOf($"/shard-{shard}"), port,
                [
                    "--port", $"{port}", "--save", "", "--requirepass", Password, "--loglevel", "warning",
                    .. $"--{UserLines.Format(SystemUser.Proxy.Name, SystemUser.Proxy.Rules!, proxy)}".Trim().Split(' '),
                ]));
        }

        foreach (var server in _servers)
            await server.WaitUntilListeningAsync(_deadline.Token);
    }

    /// <summary>nutcracker.yml, with the servers here in the place of the pods.</summary>
    private string Config(TwemproxyPoolArgs args) => Shard().Replace(
        NutcrackerConfig.Render(RingLayout.AllOf("cache", args), "shards"),
        match => $"127.0.0.1:{_servers[int.Parse(match.Groups[1].Value) % _servers.Count].Port}");

    [GeneratedRegex(@"cache-\w+-(\d+)\.shards\.:6379")]
    private static partial Regex Shard();

    private async Task StartAsync(TwemproxyPoolArgs args)
    {
        await CreateAsync(Config(args));
        await _pod.UntilReadyAsync(true, Token);
    }

    private Task CreateAsync(string config)
    {
        Mount();
        (_pod.Environment[PodLayout.StatsPort], _pod.Environment[PodLayout.MbufBytes]) = ($"{FreePorts.Next()}", "512");
        _pod.Environment[PodLayout.PodIps] = _pod.Address;
        return _pod.CreateAsync(config, Token);
    }

    /// <summary>Changes these files, and keeps the others.</summary>
    private string Mount(params (string Name, string Text)[] files)
    {
        foreach (var (name, text) in files)
            _files[name] = text;
        return _pod.Mount(settings: $"{Guid.NewGuid()}", others: [.. _files.Select(file => (file.Key, file.Value))]);
    }

    private async Task<AgentOutcome> FollowAsync(bool isClosed) =>
        (await _pod.CallAsync(new AgentCall.FollowShards("alpha", isClosed), Token)).Outcome;

    private Task UntilSaysAsync(string reason) => _pod.UntilAsync(
        async () =>
            await _pod.GetAsync(PodLayout.ReadyPath, Token) is (503, var output) && output.Contains(reason), Token);

    private Task<string> CliAsync(params string[] command) => CliWithAsync(Password, command);

    private async Task<string> CliWithAsync(string password, params string[] command) => (await RedisCli.RunAsync(
        _deadline.Token, ["-p", $"{_port}", "--pass", password, "--no-auth-warning", .. command])).Trim();
}

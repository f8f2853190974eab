using Redis.Tests.Harness;
using Redis.Tests.Sentinel;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;

namespace Redis.Tests.Twemproxy;

public sealed partial class ProxyTests
{
    /// <summary>With a key of this name, an application once closed the pool.</summary>
    [Fact]
    public async Task Application_WhateverItWritesOrDeletes_DoesNotChangeTheRing()
    {
        await StartShardsAsync(2);
        await SayAsync(new RingFence(1, false, Ring(1), null), 0, 1);
        await StartAsync(Args());

        await CliAsync("EVAL", "redis.call('FLUSHALL')", "1", "a");
        Assert.Contains("not allowed", await CliAsync("EVAL", "return redis.call('FUNCTION', 'FLUSH')", "1", "a"));
        Assert.Equal("OK", await CliAsync("SET", "redisinfra:ring", "999 closed"));
        Assert.Equal("1", await CliAsync("LPUSH", "0:redisinfra:probe", "x"));
        await StartAsync(Args());

        Assert.Equal("0 2", await KeysAsync());
        Assert.Equal("999 closed", await CliAsync("GET", "redisinfra:ring"));
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("plain haproxy")]
    public async Task Agent_Killed_ClosesNoConnection_AndTheNextOneStopsTheProxy(string ports)
    {
        await StartShardsAsync(1);
        Mount(("ports", ports));
        await StartAsync(Args());
        await using var client = await ConnectAsync(Password);
        var before = Children();

        await _pod.StartAgentAsync(Token);

        Assert.Equal(AgentOutcome.Done, await ReloadAsync());
        Assert.Equal(before, Children());
        Assert.Equal(1, await client.GetDatabase().StringIncrementAsync("a"));
        await SayAsync(new RingFence(1, true, Ring(0), null), 0);
        Assert.Equal(AgentOutcome.Done, await FollowAsync(isClosed: true));
        Assert.Null(await TryGetAsync("a"));
    }

    /// <summary>Nobody has told it of the new ring.</summary>
    [Theory]
    [InlineData(9)]
    [InlineData(19)]
    public async Task Nutcracker_KilledOrFrozen_StartsAgainWithTheRingOfTheShards(int signal)
    {
        await StartShardsAsync(2);
        await SayAsync(new RingFence(1, false, Ring(0), null), 0, 1);
        await StartAsync(Args());
        await SayAsync(new RingFence(2, false, Ring(1), null), 0, 1);
        await ShardAsync(1, "SET", "a", "1");

        Assert.Equal(0, Signals.Kill(Children().Single(), signal));

        await _pod.UntilLoggedAsync("\"stop\"", Token);
        await _pod.UntilAsync(async () => await TryGetAsync("a") == "1", Token);
    }

    [Fact]
    public async Task Nutcracker_Killed_IsLoggedAndCounted_AlsoByTheNextAgent()
    {
        await StartShardsAsync(1);
        await StartAsync(Args());
        Assert.Equal(AgentOutcome.Done, await ReloadAsync());

        Assert.Equal(0, Signals.Kill(Children().Single(), 9));

        // A machine without containers may have killed other processes for lack of memory, so the cause is left open.
        await _pod.UntilLoggedAsync("nutcracker was killed", Token);
        Assert.Equal(AgentOutcome.Done, await ReloadAsync());
        await _pod.StartAgentAsync(Token);
        var health = (await _pod.CallAsync(new AgentCall.CheckHealth(), Token)).Health!;
        Assert.Equal(1, health.RecentKills);
        Assert.StartsWith("was killed", health.LastKill);
        var metrics = await _pod.GetAsync(PodLayout.MetricsPath, Token);
        Assert.Contains("\nredisinfra_proxy_kills_total 1\n", metrics.Output);
    }

    [Fact]
    public async Task Reload_ImageWithoutHaProxy_IsRefused_AndTheProxyServes()
    {
        await StartShardsAsync(1);
        await StartAsync(Args());
        var before = Children();
        File.Delete(_pod.PathOf(PodLayout.HasHaproxy));

        Assert.Equal(AgentOutcome.Refused, await ReloadAsync(("ports", "plain haproxy")));

        Assert.Equal(before, Children());
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("plain haproxy")]
    public async Task Metrics_OfARunningProxy_AreItsStatistics_AndOfAnEndedOne_OnlySayThatItIsDown(string ports)
    {
        await StartShardsAsync(1);
        Mount(("ports", ports));
        await StartAsync(Args());

        var (_, text) = await _pod.GetAsync(PodLayout.MetricsPath, Token);

        Assert.Contains("\nnutcracker_up 1\n", text);
        Assert.Contains("\nnutcracker_forward_error_total{pool=\"alpha\"} 0\n", text);
        Assert.Contains("\nnutcracker_in_queue{pool=\"alpha\",server=\"cache-alpha-0\"} 0\n", text);
        Assert.Equal(1 + 6 + 12, text.Split("\nnutcracker_").Length - 1);
        Assert.Equal(0, Signals.Kill(_pod.Server!.Id, 15));
        await _pod.UntilAsync(
            async () => (await _pod.GetAsync(PodLayout.MetricsPath, Token)).Output.Contains("_up 0\n"), Token);
    }

    /// <summary>The Sentinels know their master as "cache".</summary>
    [Fact]
    public async Task Follow_OnlyWhenMostSentinelsAnswer_NotesTheMaster()
    {
        await using var set = await SentinelServers.StartAsync(Token);
        var user = UserLines.Format(
            SystemUser.Proxy.Name, SystemUser.Proxy.SentinelRules!, AccessFiles.PasswordOf(SystemUser.Proxy))
            .Trim().Split(' ')[1..];
        foreach (var sentinel in set.Sentinels)
            await RedisCli.RunAsync(Token, ["-p", $"{sentinel.Port}", "ACL", "SETUSER", .. user]);
        _pod.Environment[PodLayout.ShardSentinels] =
            string.Join(' ', set.Sentinels.Select(one => $"127.0.0.1:{one.Port}"));
        foreach (var sentinel in set.Sentinels.Skip(1))
            sentinel.Suspend();

        await CreateAsync($"alpha:\n  listen: 0.0.0.0:{_port}\n  servers:\n   - cache:6379:1 cache\n");
        await UntilSaysAsync("only 0 of 1 shards answer");
        Assert.False(File.Exists(_pod.PathOf(PodLayout.Masters)));
        set.Sentinels[1].Continue();

        await _pod.UntilAsync(() => Task.FromResult(File.Exists(_pod.PathOf(PodLayout.Masters))), Token);
        Assert.Equal("cache 127.0.0.1\n", await File.ReadAllTextAsync(_pod.PathOf(PodLayout.Masters), Token));
    }

    /// <summary>The processes that the start script has started.</summary>
    private int[] Children() =>
    [
        .. File.ReadAllText($"/proc/{_pod.Server!.Id}/task/{_pod.Server.Id}/children")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse).Order(),
    ];

    private async Task<string?> TryGetAsync(string key)
    {
        try
        {
            return await CliAsync("GET", key);
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}

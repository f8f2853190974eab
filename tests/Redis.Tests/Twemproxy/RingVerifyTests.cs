using RedisInfra.Admin.Twemproxy;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Twemproxy;

/// <summary>What the verifier and the reader of a ring see at servers that a real nutcracker wrote to.</summary>
public sealed class RingVerifyTests : IAsyncLifetime
{
    private const int Keys = 400;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(240));
    private PlainServers _servers = null!;
    private RingPool _old = null!;
    private RingPool _desired = null!;

    public async Task InitializeAsync()
    {
        _servers = await PlainServers.StartAsync(3, _deadline.Token);
        (_old, _desired) = (_servers.Pool(2), _servers.Pool(3));
        using var proxy = await Nutcracker.StartAsync(_servers.Folder, _deadline.Token, _old);
        await using var client = await Nutcracker.ConnectAsync(_old, _deadline.Token);
        for (var i = 0; i < Keys; i++)
            await client.ExecuteAsync(_deadline.Token, "SET", $"user:{i}", $"{i}");
    }

    public async Task DisposeAsync()
    {
        await _servers.DisposeAsync();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Run_WhatNutcrackerWrote_IsAllRight()
    {
        var reports = await VerifyAsync(_old, _old);

        Assert.Equal(Keys, reports.Sum(report => report.Keys));
        Assert.All(reports, report => Assert.True(report is { Keys: > 0, MisplacedKeys: 0 }));
    }

    [Fact]
    public async Task Run_AKeyOnAWrongServer_IsFoundAndSoIsOneThatIsTwice()
    {
        var ring = new KeyRing(_old);
        var lost = Enumerable.Range(0, 100).Select(i => $"lost:{i}").First(
            key => ring.ServerFor(key).Name == "cache-0");
        var twice = Enumerable.Range(0, Keys).Select(i => $"user:{i}").First(
            key => ring.ServerFor(key).Name == "cache-0");
        await _servers.SendAsync(1, _deadline.Token, "SET", lost, "x");
        await _servers.SendAsync(1, _deadline.Token, "SET", twice, "stale");

        var reports = await VerifyAsync(_old, _old);

        Assert.Equal((0, 2), (reports[0].MisplacedKeys, reports[1].MisplacedKeys));
        Assert.Equal([$"“{lost}”", $"“{twice}”"], reports[1].Samples.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Run_AServerThatLeft_IsLookedAtAsWell()
    {
        await _servers.SendAsync(2, _deadline.Token, "SET", "left", "x");

        var reports = await VerifyAsync(_desired, _old);

        Assert.Equal((1, 1), (reports[2].Keys, reports[2].MisplacedKeys));
        Assert.Equal("“left”", Assert.Single(reports[2].Samples));
    }

    /// <summary>What is planned is what is then at a wrong server, by servers and in all.</summary>
    [Fact]
    public async Task Read_AServerThatJoins_CountsExactlyTheKeysThatTheNewRingHasElsewhere()
    {
        var change = RingChange.Between(_old, _desired);
        var (old, desired) = (new KeyRing(_old), new KeyRing(_desired));
        var keys = Enumerable.Range(0, Keys).Select(i => $"user:{i}").ToList();

        var load = await RingReader.ReadAsync(_servers.Nodes, change, _deadline.Token);
        var reports = await VerifyAsync(_old, _desired);

        Assert.Equal(Keys, load.TotalKeys);
        Assert.Equal(0, load.MissedByOldRing);
        for (var from = 0; from < 2; from++)
        {
            var moving = keys.Count(
                key => old.ServerFor(key).Name == $"cache-{from}" && desired.ServerFor(key).Name == "cache-2");
            Assert.Equal(moving, load.Moves.GetValueOrDefault((from, 2)));
            Assert.Equal(moving, reports[from].MisplacedKeys);
        }
        Assert.True(load.Moves.Values.Sum() > 0);
    }

    [Fact]
    public async Task Run_ServersThatCanNotBeOfARing_RefusedAllAtOnce()
    {
        await _servers.SendAsync(1, _deadline.Token, "REPLICAOF", "127.0.0.1", $"{_servers.Servers[0].Port}");
        var (first, second) = (_old.Servers[0], _old.Servers[1]);
        var pool = _old with
        {
            Servers = [first, second, new RingServer("gone", "127.0.0.1", 1, 1),
                new RingServer("twin", "localhost", first.Port, 1)],
        };

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => VerifyAsync(pool, pool));

        Assert.Equal(["RI3010", "RI3433", "RI3540"],
            refused.Diagnostics.Select(found => found.Code).Order(StringComparer.Ordinal));
    }

    private async Task<IReadOnlyList<RingServerReport>> VerifyAsync(RingPool from, RingPool to) =>
        [.. (await new RingKeyCheck(_servers.Nodes, RingChange.Between(from, to)).RunAsync(_deadline.Token))
            .OrderBy(report => report.Member.Name, StringComparer.Ordinal)];
}

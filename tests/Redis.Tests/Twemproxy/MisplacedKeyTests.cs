using System.Text.RegularExpressions;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Twemproxy;

/// <summary>A change of the ring only deletes misplaced keys with consent, and never lets clients read them.</summary>
public sealed class MisplacedKeyTests : RingServingScene
{
    private const string Where = "pool \"cache\"";
    private static readonly Consent s_noConsent = new(Allowed: "", Change: "first");

    public override Task InitializeAsync() => BeginAsync(2, 3, keepsKeys: true);

    [Fact]
    public async Task RunAsync_KeysOfAnEjectedShard_NeedConsentAndNeverReachClients()
    {
        await RunAsync(Large, new DirectConnector());
        var keys = KeysOn(large: 2, small: 0).Take(2).ToList();
        var (outdated, deleted) = (keys[0], keys[1]);
        await Servers.SendAsync(2, Token, "SET", outdated, "good");
        await Servers.SendAsync(0, Token, "SET", outdated, "outdated");
        var refusal = Assert.Single((await CheckAsync(Small)).RefusalsWith(s_noConsent));
        await Servers.SendAsync(0, Token, "SET", deleted, "deleted");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ChangeAsync(Small, s_noConsent));

        Assert.Equal("RI3442", refusal.Code);
        Assert.Contains($"“{outdated}” on cache-0", refusal.Text);
        var consent = ConsentIn($"{refusal}");
        Assert.Equal(consent, ConsentIn(refused.Message));
        Assert.Equal(2, (await Servers.SendAsync(0, Token, "DBSIZE")).Integer);
        await Assert.ThrowsAsync<DiagnosticException>(() => ChangeAsync(Small, consent with { Change = "second" }));

        Assert.Empty((await CheckAsync(Small)).RefusalsWith(consent));
        Writers.Start();
        await ChangeAsync(Small, consent);
        await Writers.StopAsync(Token);

        Assert.Equal("good", (await Servers.SendAsync(0, Token, "GET", outdated)).Text);
        Assert.False(await HasAsync(0, deleted));
        await AssertAllAsync(Small);
    }

    [Fact]
    public async Task RunAsync_OnlyKeyIsMisplacedWhereTheNewRingLooks_IsNotTakenForAFinishedMove()
    {
        await RunAsync(Large, new DirectConnector());
        await Servers.SendAsync(0, Token, "SET", KeysOn(large: 2, small: 0).First(), "deleted");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ChangeAsync(Small, s_noConsent));

        Assert.Equal("RI3442", Assert.Single(refused.Diagnostics).Code);
    }

    [Fact]
    public async Task RunAsync_KeyIsMisplacedDuringAnInterruption_StaysUntilItsLossIsAllowed()
    {
        var stray = KeysOn(large: 1, small: 1).First();
        await InterruptAsync();
        await Servers.SendAsync(0, Token, "SET", stray, "only copy");

        Assert.Empty((await CheckAsync(Small)).Losses);
        await ChangeAsync(Small, s_noConsent);
        Assert.True(await HasAsync(0, stray));
        await Servers.SendAsync(0, Token, "DEL", stray);

        await InterruptAsync();
        await Servers.SendAsync(0, Token, "SET", stray, "only copy");
        var predicted = Assert.Single((await CheckAsync(Large)).RefusalsWith(s_noConsent));
        var stopped = await Assert.ThrowsAsync<StoppedException>(() => ChangeAsync(Large, s_noConsent));

        Assert.Contains($"{predicted}", stopped.Message);
        Assert.True(Proxies.Serves && await HasAsync(0, stray));
        await ChangeAsync(Large, ConsentIn(stopped.Message));
        await AssertServedAsync(Large);
        await AssertAllAsync(Large);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RunAsync_ShardHasLostItsMarker_ContinuesOrRollsBackWithConsent(bool continues)
    {
        var ring = continues ? Large : Small;
        var key = KeysOn(large: 2, small: 0).First();
        await Servers.SendAsync(0, Token, "SET", key, "copied");
        await InterruptAsync();
        await Servers.SendAsync(0, Token, "SET", key, "newer");
        await Servers.SendAsync(2, ServerMarker.Move.Delete, Token);

        var predicted = Assert.Single((await CheckAsync(ring)).RefusalsWith(s_noConsent));
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ChangeAsync(ring, s_noConsent));
        Assert.Equal(("RI3447", $"{predicted}"), (predicted.Code, refused.Message));
        await ChangeAsync(ring, ConsentIn(refused.Message));

        Assert.Equal("newer", (await Servers.SendAsync(continues ? 2 : 0, Token, "GET", key)).Text);
        await AssertServedAsync(ring);
        await AssertAllAsync(ring);
    }

    [Fact]
    public async Task CheckAsync_KeysWouldNotFitAShardThatDoesNotExistYet_Refuses()
    {
        foreach (var key in KeysOn(large: 2, small: 0).Take(40))
            await Servers.SendAsync(0, Token, "SET", key, new string('x', 100_000));
        await using var nodes = Servers.Connect();
        var view = await LookAsync(Large) with { ExistingServerNames = ["cache-0", "cache-1"] };

        Assert.Equal("RI3206", Assert.Single(await RefusalsAsync(4_000_000)).Code);
        Assert.Empty(await RefusalsAsync(20_000_000));

        async Task<IEnumerable<Diagnostic>> RefusalsAsync(long maxMemory)
        {
            var timing = new RingMoveTiming(IsAfterRollout: true, maxMemory);
            var check = new RingChangeCheck(nodes, Where, view);
            return (await check.CheckAsync(view.Steps[0], RingMoveMode.Exact, timing, Token)).Refusals;
        }
    }

    [Fact]
    public async Task CheckAsync_OneOfManyKeysIsTooLargeToMove_Refuses()
    {
        var keys = KeysOn(large: 2, small: 0).ToList();
        await Servers.SendAsync(0, Token, ["MSET", .. keys.SelectMany(key => new[] { key, "small" })]);
        await Servers.SendAsync(0, Token, "SETRANGE", keys[0], "30000000", "x");
        await Servers.SendAsync(0, Token, "CONFIG", "SET", "maxmemory", "128mb");

        var refusal = Assert.Single((await CheckAsync(Large)).Refusals);

        Assert.Equal("RI3217", refusal.Code);
        Assert.Contains($"key “{keys[0]}” at cache-0 takes", refusal.Text);
    }

    private static Consent ConsentIn(string message) =>
        s_noConsent with { Allowed = Regex.Match(message, "change-[0-9a-f]{8}").Value };

    /// <summary>Keys that the two rings place on the servers with these numbers.</summary>
    private IEnumerable<string> KeysOn(int large, int small)
    {
        var (largeRing, smallRing) = (new KeyRing(Large), new KeyRing(Small));
        return Enumerable.Range(0, 10_000).Select(i => $"{i}:misplaced")
            .Where(key => largeRing.ServerFor(key).Name == $"cache-{large}")
            .Where(key => smallRing.ServerFor(key).Name == $"cache-{small}");
    }

    /// <summary>Stops a scale-out after its keys are copied, and before its switch.</summary>
    private async Task InterruptAsync()
    {
        Proxies.Failures = 1;
        await Assert.ThrowsAsync<StoppedException>(() => ChangeAsync(Large, s_noConsent));
    }

    private async Task<bool> HasAsync(int server, string key) =>
        (await Servers.SendAsync(server, Token, "EXISTS", key)).Integer == 1;

    private async Task<RingVerdict> CheckAsync(RingPool target)
    {
        var view = await LookAsync(target);
        await using var nodes = Servers.Connect();
        var timing = new RingMoveTiming(IsAfterRollout: false, DeclaredMaxMemory: 0);
        var check = new RingChangeCheck(nodes, Where, view);
        return await check.CheckAsync(view.Steps[0], RingMoveMode.Exact, timing, Token);
    }

    private async Task ChangeAsync(RingPool target, Consent consent)
    {
        var view = await LookAsync(target);
        await using var nodes = Servers.Connect();
        await new RingSwitchover(nodes, nodes.Connector, Where, target)
            .RunAsync(view, Proxies, new RingMoveOptions { Consent = consent }, Token);
    }
}

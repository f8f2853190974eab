using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Twemproxy;

/// <summary>A pool's ring changes as a deployment changes it: its proxies stay, and ask the servers.</summary>
[Trait("Category", "Default")]
public sealed class RingSwitchoverTests : RingServingScene
{
    private const string KillsVariable = "REDISINFRA_KILLS";
    private const int FewKills = 10;

    public override Task InitializeAsync() => BeginAsync(4, 6, keepsKeys: true);

    [Fact]
    public async Task RunAsync_OutAndIn_EveryKeyIsAsItWasAcknowledged_AndNothingIsLeftToDo()
    {
        Writers.Start();

        foreach (var next in new[] { Large, Small })
        {
            var outcome = Assert.Single(await RunAsync(next, new DirectConnector()));
            Assert.Equal(RingMoveResult.Moved, outcome.Result);
            await AssertServedAsync(next);
        }

        await Writers.StopAsync(Token);
        await AssertAllAsync(Small);
    }

    /// <summary>
    /// kill -9 of our process anywhere; the next run continues, or the ring was reverted in between.
    /// REDISINFRA_KILLS=30 for more.
    /// </summary>
    [Fact]
    public async Task RunAsync_KilledAnywhere_TheNextRunContinuesOrGoesBack()
    {
        var kills = int.TryParse(Environment.GetEnvironmentVariable(KillsVariable), out var many) ? many : FewKills;
        var random = new Random(20261127);
        var phases = new HashSet<RingMovePhase>();
        Writers.Start();
        for (var kill = 0; kill < kills; kill++)
        {
            var next = random.Next(2) == 0 ? Large : Small;
            await KilledAsync(next, random.Next(5, 250));
            phases.Add((await LookAsync(next)).Phase);
        }

        await RunAsync(Large, new DirectConnector());
        await AssertServedAsync(Large);
        await Writers.StopAsync(Token);
        await AssertAllAsync(Large);
        Assert.True(phases.Count > 1, string.Join(' ', phases));
    }

    /// <summary>A proxy that can't be reached may serve on: nothing is switched, and the old ring is served.</summary>
    [Fact]
    public async Task RunAsync_AProxyCantBeStopped_TheOldRingIsServedOn_AndTheNextRunContinues()
    {
        Writers.Start();
        Proxies.Failures = 1;

        await Assert.ThrowsAsync<StoppedException>(() => RunAsync(Large, new DirectConnector()));

        Assert.True(Proxies.Serves);
        Assert.False(Proxies.WasStartedWithoutLimit);
        Assert.Equal(RingMovePhase.Stopping, (await LookAsync(Large)).Phase);
        await RunAsync(Large, new DirectConnector());
        await Writers.StopAsync(Token);
        await AssertAllAsync(Large);
    }

    /// <summary>The next run would delete what clients write with the old ring.</summary>
    [Fact]
    public async Task RunAsync_AProxyCantBeStoppedAfterTheSwitch_NeverServesTheOldRingAgain()
    {
        await WriteSomeKeysAsync();
        Proxies.FailsToStart = true;
        await Assert.ThrowsAsync<StoppedException>(() => RunAsync(Large, new DirectConnector()));
        Proxies.FailsToStart = false;
        // The fence of a run that was killed after its switch, before it could allow the new ring.
        var open = (await Proxies.ReadAsync(Token))!;
        var closed = new RingFence(open.Generation + 1, IsClosed: true, open.Other!, open.Ring);
        for (var server = 0; server < Large.Servers.Length; server++)
            await Servers.SendAsync(server, ServerMarker.Fence.Write(RingFenceText.Format(closed)), Token);

        Proxies.Failures = 1;
        await Assert.ThrowsAsync<StoppedException>(() => RunAsync(Large, new DirectConnector()));

        Assert.True((await Proxies.ReadAsync(Token))!.IsClosed);
        await RunAsync(Large, new DirectConnector());
        await AssertAllAsync(Large);
    }

    /// <summary>The ring was reverted before anything was switched, so only the copies are deleted.</summary>
    [Fact]
    public async Task RunAsync_RevertedBeforeTheSwitch_GivesUp()
    {
        Writers.Start();
        for (var writes = 40; (await LookAsync(Small)).Phase != RingMovePhase.Copying; writes += 10)
            await KilledAsync(Large, writes);
        Assert.IsType<RingChangeStep.GiveUp>(Assert.Single((await LookAsync(Small)).Steps));

        await RunAsync(Small, new DirectConnector());

        await AssertServedAsync(Small);
        await Writers.StopAsync(Token);
        await AssertAllAsync(Small);
        Assert.Equal(0, await KeysAsync(4) + await KeysAsync(5));
    }

    [Fact]
    public async Task RunAsync_AnotherRingIsServedThanWhenItWasShown_RefusesUnlessNothingIsLeftToDo()
    {
        var shown = (await LookAsync(Large)).Fingerprint;
        await RunAsync(Large, new DirectConnector(), expected: shown);
        await RunAsync(Large, new DirectConnector(), expected: shown);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => RunAsync(Small, new DirectConnector(), expected: shown));

        Assert.Equal("RI3311", Assert.Single(refused.Diagnostics).Code);
        await AssertServedAsync(Large);
    }

    /// <summary>Servers that never said anything, and keys that another ring has put there.</summary>
    [Fact]
    public async Task LookAsync_KeysOfAnUnknownRing_Refused()
    {
        await WriteSomeKeysAsync();
        for (var i = 0; i < 6; i++)
            await Servers.SendAsync(i, Token, "FUNCTION", "FLUSH");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => LookAsync(Large));
        Assert.Equal("RI3466", Assert.Single(refused.Diagnostics).Code);

        // Who knows which ring it was moves them.
        await RunAsync(Large, new DirectConnector(), assumed: Small);
        await AssertAllAsync(Large);
    }

    [Fact]
    public async Task RunAsync_JoiningShardHasTheFilesOfAnotherPool_IsRefusedUntilItIsEmpty()
    {
        await WriteSomeKeysAsync();
        await WriteFenceAsync(5, Large);
        await Servers.SendAsync(5, Token, "SET", "old", "1");

        await AssertRefusedAsync("RI3472", () => RunAsync(Large, new DirectConnector(), assumed: Small));
        await AssertRefusedAsync("RI3472", () => RunAsync(Large, new DirectConnector()));
        Assert.Empty(await RunAsync(Small, new DirectConnector(), assumed: Large));
        await Servers.SendAsync(5, Token, "FLUSHALL");
        var joining = await AssertRefusedAsync("RI3444", () => RunAsync(Large, new DirectConnector(), assumed: Small));
        Assert.StartsWith(Large.Servers[5].Name, joining.Text);
        await Servers.SendAsync(5, Token, "FUNCTION", "FLUSH");

        Assert.Single(await RunAsync(Large, new DirectConnector(), assumed: Small));
        await AssertAllAsync(Large);
    }

    [Fact]
    public async Task RunAsync_ServingShardClaimsThatThePreviewedMoveIsDone_IsRefused()
    {
        await WriteSomeKeysAsync();
        var shown = (await LookAsync(Large)).Fingerprint;

        await WriteFenceAsync(1, Large);
        var disputed = await AssertRefusedAsync("RI3444", () => RunAsync(Large, new DirectConnector(), assumed: Small));
        Assert.Contains("same ring", disputed.Text);

        for (var server = 0; server < Large.Servers.Length; server++)
            await WriteFenceAsync(server, Large);
        var skipped = await AssertRefusedAsync(
            "RI3444", () => RunAsync(Large, new DirectConnector(), Small, expected: shown));
        Assert.Contains("preview", skipped.Text);
    }

    private static async Task<Diagnostic> AssertRefusedAsync(string code, Func<Task> run)
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(run);
        var found = Assert.Single(refused.Diagnostics);
        Assert.Equal(code, found.Code);
        return found;
    }

    /// <summary>Writes a fence that is newer than all others.</summary>
    private async Task WriteFenceAsync(int server, RingPool ring)
    {
        var fence = new RingFence(long.MaxValue / 2, IsClosed: false, ring, Other: null);
        await Servers.SendAsync(server, ServerMarker.Fence.Write(RingFenceText.Format(fence)), Token);
    }

    private async Task WriteSomeKeysAsync()
    {
        Writers.Start();
        while (Writers.Acknowledged < 100)
            await Task.Delay(20, Token);
        await Writers.StopAsync(Token);
    }

    private async Task<long> KeysAsync(int server) => (await Servers.SendAsync(server, Token, "DBSIZE")).Integer;
}

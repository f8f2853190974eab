using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Moving;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Twemproxy;

/// <summary>A ring's keys move while clients of a real nutcracker write and read.</summary>
public sealed class RingMoveTests : RingScene
{
    private const string KillsVariable = "REDISINFRA_KILLS";
    private const int FewKills = 5;

    public override Task InitializeAsync() => BeginAsync(new PlainServerOptions { KeepsKeys = true });

    [Fact]
    public async Task RunAsync_FourToSixToFour_EveryKeyIsWhereItBelongsAndAsItWasAcknowledged()
    {
        Writers.Start();

        await MoveAsync(Six);
        await MoveAsync(Four);

        await Writers.StopAsync(Token);
        await AssertAllAsync();
    }

    /// <summary>kill -9 of our process anywhere; 30 times with the variable REDISINFRA_KILLS=30.</summary>
    [Fact]
    public async Task RunAsync_KilledAnywhere_TheNextRunContinues()
    {
        var kills = int.TryParse(Environment.GetEnvironmentVariable(KillsVariable), out var many) ? many : FewKills;
        var random = new Random(20261126);
        Writers.Start();
        for (var kill = 0; kill < kills; kill++)
        {
            var next = kill % 2 == 0 ? Six : Four;
            await Proxies.PrepareAsync(next, Token);
            await BrokenAsync(next, new CutConnector(random.Next(20, 300)));
            await FinishAsync(next);
        }
        await Writers.StopAsync(Token);
        await AssertAllAsync();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public async Task RunAsync_AShardIsKilledMeanwhile_TheNextRunContinues(int server)
    {
        Writers.Start();
        await Proxies.PrepareAsync(Six, Token);
        await BrokenAsync(Six, new DirectConnector(), new RingMoveOptions
        {
            Progress = progress =>
            {
                if (progress.Step == "following changes" && Proxies.Stops == 0)
                    Servers.Servers[server].Kill();
            },
        });
        Servers.Servers[server].Restart();
        await Servers.Servers[server].WaitUntilListeningAsync(Token);

        await FinishAsync(Six);

        await Writers.StopAsync(Token);
        await AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_AProxyIsKilledMeanwhile_LosesNothing()
    {
        Writers.Start();
        await Proxies.PrepareAsync(Six, Token);
        await RunAsync(Six, new RingMoveOptions
        {
            Progress = progress =>
            {
                if (progress.Step == "following changes" && Proxies.Stops == 0)
                    Proxies.KillOld(Token);
            },
        });
        Proxies.Settle();
        await Writers.StopAsync(Token);
        await AssertAllAsync();
    }

    /// <summary>Snapshots alone, the last of them long ago: what moved was on disk, and is when the run ends.</summary>
    [Fact]
    public async Task RunAsync_NewServersWithSnapshotsDieAfterwards_HaveWhatMoved()
    {
        int[] getters = [4, 5];
        foreach (var server in getters)
        {
            await Servers.SendAsync(server, Token, "CONFIG", "SET", "appendonly", "no");
            await Servers.SendAsync(server, Token, "CONFIG", "SET", "save", "3600 1000000");
        }

        await MoveAsync(Six);

        foreach (var server in getters)
            Servers.Servers[server].Kill();
        foreach (var server in getters)
        {
            Servers.Servers[server].Restart("--appendonly", "no");
            await Servers.Servers[server].WaitUntilListeningAsync(Token);
        }
        // The snapshots have the notes of the move as well, which is over.
        Assert.Equal(RingMoveResult.AlreadyDone,
            (await Mover(Servers.Nodes, new DirectConnector(), Six, from: Four).RunAsync(Token)).Result);
        await AssertAllAsync();
    }

    /// <summary>
    /// A server comes back with the note of a move that is long over: nothing that was written since is taken for a
    /// copy of it.
    /// </summary>
    [Theory]
    [InlineData(RingMovePhase.Copying)]
    [InlineData(RingMovePhase.Switched)]
    public async Task RunAsync_ANoteOfLongAgo_DeletesNothing(RingMovePhase phase)
    {
        var fingerprint = Mover(Servers.Nodes, new DirectConnector(), Six, Four).Fingerprint;
        var note = Mark(new(fingerprint, phase, "long ago"));
        await MoveAsync(Six);
        await Servers.SendAsync(5, note, Token);

        var again = await Mover(Servers.Nodes, new DirectConnector(), Six, from: Four).RunAsync(Token);

        Assert.Equal(RingMoveResult.AlreadyDone, again.Result);
        await AssertAllAsync();

        // With a key where neither ring puts it, or both could, it isn't guessed.
        var key = Enumerable.Range(0, 100).Select(i => $"stranger:{i}")
            .First(key => new KeyRing(Six).ServerFor(key).Name != "cache-0");
        await Servers.SendAsync(0, Token, "SET", key, "x");
        await Servers.SendAsync(5, note, Token);
        foreach (var isUndo in new[] { true, false })
        {
            var mover = Mover(Servers.Nodes, new DirectConnector(), Six, from: Four);
            if (isUndo && phase == RingMovePhase.Switched)
                continue;
            var refused = await Assert.ThrowsAsync<DiagnosticException>(
                () => isUndo ? mover.UndoAsync(Token) : mover.RunAsync(Token));
            Assert.Equal("RI3447", Assert.Single(refused.Diagnostics).Code);
        }
        await Servers.SendAsync(0, Token, "DEL", key);
        await Servers.SendAsync(5, ServerMarker.Move.Delete, Token);
        await AssertAllAsync();
    }

    /// <summary>What can't be written stays where it was, and the next run ends it.</summary>
    [Fact]
    public async Task RunAsync_ANewServersDiskFails_KeepsWhatMovedUntilItWorks()
    {
        await Servers.SendAsync(5, Token, "CONFIG", "SET", "appendonly", "no");
        await Servers.SendAsync(5, Token, "CONFIG", "SET", "save", "3600 1000000");
        var dump = Path.Combine(Servers.Folder, $"{Servers.Servers[5].Port}", "dump.rdb");
        Directory.CreateDirectory(dump); // rename(2) doesn't put a file in its place.
        await Proxies.PrepareAsync(Six, Token);

        var stopped = await Assert.ThrowsAsync<StoppedException>(() => RunAsync(Six, new RingMoveOptions()));

        Assert.Contains("RI3454", stopped.Message);
        Assert.True((await Servers.SendAsync(5, Token, "DBSIZE")).Integer > 1);
        Directory.Delete(dump);
        await FinishAsync(Six);
        await AssertAllAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RunAsync_ANewServersReplicaIsDisconnected_WaitsForItBeforeAnythingGoes(bool isDeclared)
    {
        var port = FreePorts.Next();
        using var replica = RedisServer.Start(
            Path.Combine(Servers.Folder, $"{port}"), port, "--port", $"{port}", "--replicaof", "127.0.0.1",
            $"{Servers.Servers[5].Port}", "--save", "");
        await Servers.SendAsync(5, Token, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
        while (!(await Servers.SendAsync(5, Token, "INFO", "replication")).Text.Contains("state=online"))
            await Task.Delay(50, Token);
        await Proxies.PrepareAsync(Six, Token);
        var before = await OldKeysAsync();
        var waiting = new TaskCompletionSource();
        var options = new RingMoveOptions
        {
            Report = message =>
            {
                if (message.Contains("0 of 1 replica (0 connected)"))
                    waiting.TrySetResult();
            },
            // A declared replica may be down from the start. Another one loses its link during the move.
            Progress = progress =>
            {
                if (!isDeclared && progress.Step == "waiting for disks")
                    replica.Kill();
            },
        };
        if (isDeclared)
        {
            replica.Kill();
            options = options with { Replicas = new Dictionary<string, int> { [Six.Servers[5].Name] = 1 } };
        }

        var running = RunAsync(Six, options);

        Assert.Same(waiting.Task, await Task.WhenAny(waiting.Task, running));
        Assert.Equal((before, isDeclared ? 0 : 1), (await OldKeysAsync(), Proxies.Stops));
        replica.Restart();
        await running;
        Assert.True(await OldKeysAsync() < before);
        Proxies.Settle();
        await AssertAllAsync();
    }

    [Fact]
    public async Task UndoAsync_CopiedAndNotSwitched_LeavesTheOldRing()
    {
        await Proxies.PrepareAsync(Six, Token);
        await BrokenAsync(Six, new CutConnector(90));

        var outcome = await Mover(Servers.Nodes, new DirectConnector(), Six).UndoAsync(Token);

        Assert.Equal(RingMoveResult.Undone, outcome.Result);
        await AssertAllAsync();
        Assert.Equal(0, Proxies.Stops);
    }

    [Fact]
    public async Task RunAsync_TheProxiesDoNotStop_CanBeUndoneAndRunAgain()
    {
        await StopBeforeTheSwitchAsync();

        await Mover(Servers.Nodes, new DirectConnector(), Six).UndoAsync(Token);
        await AssertAllAsync();

        await MoveAsync(Six);
        await AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_AShardHasLostItsNote_ContinuesWhenTheNoteIsCopiedToIt()
    {
        await StopBeforeTheSwitchAsync();
        await Servers.SendAsync(5, ServerMarker.Move.Delete, Token);
        await AssertRefusedAsync("RI3447");

        var library = (await Servers.SendAsync(0, ServerMarker.Move.Read, Token)).Items[0];
        await Servers.SendAsync(5, Token, "FUNCTION", "LOAD", "REPLACE", library.Items[^1].Text);

        await MoveAsync(Six);
        await AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_DoneAlready_TouchesNothing()
    {
        await MoveAsync(Six);
        var stops = Proxies.Stops;

        var again = await Mover(Servers.Nodes, new DirectConnector(), Six, from: Four).RunAsync(Token);

        Assert.Equal((RingMoveResult.AlreadyDone, stops), (again.Result, Proxies.Stops));
    }

    [Fact]
    public async Task RunAsync_CacheMode_LeavesNoKeyThatTheNewRingDoesNotLookFor()
    {
        await Proxies.PrepareAsync(Six, Token);
        var outcome = await RunAsync(Six, new RingMoveOptions { Mode = RingMoveMode.Cache });

        Assert.True(outcome is { Keys: > 0, Bytes: 0 });
        await AssertPlacesAsync(Six);
    }

    [Fact]
    public async Task RunAsync_MisplacedKeys_RefusesUntilTheyAreGone()
    {
        var key = Enumerable.Range(0, 100).Select(i => $"stranger:{i}")
            .First(key => new KeyRing(Four).ServerFor(key).Name != "cache-0");
        await Servers.SendAsync(0, Token, "SET", key, "x");
        await Servers.SendAsync(1, Token, "SELECT", "3");
        await Servers.SendAsync(1, Token, "SET", "x", "y");
        await Servers.SendAsync(1, Token, "SELECT", "0");
        await Servers.SendAsync(5, Token, "CONFIG", "SET", "maxmemory", "3mb");

        await AssertRefusedAsync("RI3206", "RI3433", "RI3442");

        await Servers.SendAsync(1, Token, "FLUSHALL", "ASYNC");
        await Servers.SendAsync(5, Token, "CONFIG", "SET", "maxmemory", "0");
        await AssertRefusedAsync("RI3442");
        Assert.Equal(1, (await Servers.SendAsync(0, Token, "DEL", key)).Integer);
        await Proxies.PrepareAsync(Six, Token);
        await RunAsync(Six, new RingMoveOptions());
        await AssertPlacesAsync(Six);
    }

    [Fact]
    public async Task RunAsync_AnotherMoveOrRun_Refuses()
    {
        await Servers.SendAsync(2, Mark(new("another", RingMovePhase.Copying, "run")), Token);
        await AssertRefusedAsync("RI3444");
        await Servers.SendAsync(2, ServerMarker.Move.Delete, Token);
        await using var other = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        await other.SetConnectionNameAsync(Servers.Member(3), "redisinfra-ring:other", Token);
        await AssertRefusedAsync("RI3255");
        Assert.Equal(0, Proxies.Stops);
    }

    [Fact]
    public async Task UndoAsync_Switched_Refuses()
    {
        var mover = Mover(Servers.Nodes, new DirectConnector(), Six);
        await Servers.SendAsync(2, Mark(new(mover.Fingerprint, RingMovePhase.Switched, "run")), Token);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => mover.UndoAsync(Token));

        Assert.Equal("RI3446", Assert.Single(refused.Diagnostics).Code);
    }

    private async Task StopBeforeTheSwitchAsync()
    {
        await using var nodes = Servers.Connect();
        var mover = new RingMover(nodes, nodes.Connector, Servers.Change(Four, Six), new StuckProxies());
        await Assert.ThrowsAsync<StoppedException>(() => mover.RunAsync(Token));
    }

    /// <summary>Keys of clients at the servers that are in both rings.</summary>
    private async Task<long> OldKeysAsync()
    {
        long keys = 0;
        for (var i = 0; i < 4; i++)
            keys += (await Servers.SendAsync(i, Token, "DBSIZE")).Integer;
        return keys;
    }

    private sealed class StuckProxies : IRingSwitch
    {
        public Task StopOldAsync(CancellationToken cancellationToken) => throw new IOException("they don't stop");

        public Task StartNewAsync(CancellationToken cancellationToken) =>
            throw new InvalidOperationException("the old proxies still run");
    }

    private static RespCommand Mark(RingMoveMarker marker) => ServerMarker.Move.Write(Document.Write(marker));
}

using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Servers;

/// <summary>
/// Each persistence, as components declare it, with real servers: what comes back after kill -9 is all that was
/// acknowledged but for the loss that previews state, and a change of persistence carries everything over.
/// </summary>
[Trait("Category", "Default")]
public sealed class RestoreTests : IDisposable
{
    private static readonly Dictionary<string, RedisPersistence> s_all = new()
    {
        ["none"] = RedisPersistence.None,
        ["rdb"] = RedisPersistence.Rdb(),
        ["aof"] = RedisPersistence.Aof(),
        ["aof always"] = RedisPersistence.Aof(RedisAofSync.Always),
        ["aof by the system"] = RedisPersistence.Aof(RedisAofSync.BySystem),
        ["both"] = RedisPersistence.Both(),
        ["both always"] = RedisPersistence.Both(RedisAofSync.Always),
    };

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));

    public static TheoryData<string, string, string> Changes => new()
    {
        { TestServers.System, "rdb", "aof" },
        { TestServers.System, "rdb", "both always" },
        { TestServers.System, "aof", "rdb" },
        { TestServers.System, "both", "rdb" },
        { TestServers.System, "aof", "both" },
        { TestServers.System, "both", "aof by the system" },
    };

    public static TheoryData<string, string, string> NewerChanges => new()
    {
        { TestServers.Redis74, "rdb", "aof" }, { TestServers.Redis74, "both", "rdb" },
        { TestServers.Redis88, "rdb", "aof" }, { TestServers.Redis88, "both", "rdb" },
        { TestServers.Valkey91, "rdb", "aof" }, { TestServers.Valkey91, "both", "rdb" },
    };

    public void Dispose() => _deadline.Dispose();

    /// <summary>Writes go on for longer than the longest loss, so that one above it would show.</summary>
    [Theory]
    [InlineData("aof", 2)]
    [InlineData("both", 2)]
    [InlineData("aof always", 0)]
    [InlineData("both always", 0)]
    [InlineData("aof by the system", 0)]
    public async Task AppendOnly_Killed_LosesAtMostWhatIsStated(string name, int statedSeconds)
    {
        var persistence = s_all[name];
        var stated = TimeSpan.FromSeconds(statedSeconds);
        await using var server = new LocalPod();
        await server.StartAsync(persistence, _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(stated + TimeSpan.FromSeconds(1), _deadline.Token);

        var killed = writes.Now;
        await server.KillAsync(_deadline.Token);
        await server.StartAsync(persistence, _deadline.Token);

        var kept = await writes.KeptAsync(_deadline.Token);
        // What was acknowledged longer ago than the loss is there: the first that isn't came after that.
        if (kept < writes.Count)
        {
            Assert.True(
                stated > TimeSpan.Zero && writes.At(kept) > killed - stated,
                $"{writes.Count - kept} of {writes.Count} writes are lost, from {killed - writes.At(kept)} before");
        }
    }

    /// <summary>Snapshots are taken as the rule says; what was written after the last is lost, and no more.</summary>
    [Fact]
    public async Task Snapshots_Killed_LoseFewerWritesThanTheRule()
    {
        const int Changes = 100;
        var persistence = RedisPersistence.Rdb(new RedisSnapshotRule(TimeSpan.FromSeconds(1), Changes));
        await using var server = new LocalPod();
        await server.StartAsync(persistence, _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(Changes, _deadline.Token);
        await UntilSavedAsync(server);
        await writes.WriteAsync(Changes - 1, _deadline.Token);

        await server.KillAsync(_deadline.Token);
        await server.StartAsync(persistence, _deadline.Token);

        Assert.Equal(Changes, await writes.KeptAsync(_deadline.Token));
    }

    /// <summary>With a rule of one change no write waits for longer than that rule's time.</summary>
    [Fact]
    public async Task Snapshots_ARuleOfOneChange_SavesTheLastWriteToo()
    {
        var persistence = RedisPersistence.Rdb(new RedisSnapshotRule(TimeSpan.FromSeconds(1), 1));
        await using var server = new LocalPod();
        await server.StartAsync(persistence, _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(7, _deadline.Token);
        await UntilSavedAsync(server);

        await server.KillAsync(_deadline.Token);
        await server.StartAsync(persistence, _deadline.Token);

        Assert.Equal(7, await writes.KeptAsync(_deadline.Token));
    }

    [Fact]
    public async Task None_Killed_LosesEverything()
    {
        await using var server = new LocalPod();
        await server.StartAsync(RedisPersistence.None, _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(100, _deadline.Token);

        await server.KillAsync(_deadline.Token);
        await server.StartAsync(RedisPersistence.None, _deadline.Token);

        Assert.Equal(0, await writes.KeptAsync(_deadline.Token));
        Assert.Empty(Directory.GetFileSystemEntries(server.Store));
    }

    /// <summary>The append-only file from before must not win over the snapshot.</summary>
    [Fact]
    public async Task None_BetweenTwoTimesWithPersistence_KeepsWhatWasSavedByHand()
    {
        await using var server = new LocalPod();
        await server.StartAsync(s_all["aof"], _deadline.Token);
        await server.StopAsync(_deadline.Token);
        await server.StartAsync(RedisPersistence.None, _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(100, _deadline.Token);
        await server.SendAsync(_deadline.Token, RespCommand.Create("SAVE"));

        await server.StopAsync(_deadline.Token);
        await server.StartAsync(s_all["aof"], _deadline.Token);

        Assert.Equal(100, await writes.KeptAsync(_deadline.Token));
    }

    /// <summary>A pod that is deleted is told first.</summary>
    [Theory]
    [InlineData("rdb")]
    [InlineData("aof")]
    [InlineData("both")]
    [InlineData("aof by the system")]
    public async Task Stopped_AnyPersistence_LosesNothing(string name)
    {
        await using var server = new LocalPod();
        await server.StartAsync(s_all[name], _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(100, _deadline.Token);

        await server.StopAsync(_deadline.Token);
        await server.StartAsync(s_all[name], _deadline.Token);

        Assert.Equal(100, await writes.KeptAsync(_deadline.Token));
    }

    /// <summary>The append-only file and a snapshot of something else: the file wins.</summary>
    [Fact]
    public async Task Both_TheTwoDiffer_TheAppendOnlyFileWins()
    {
        await using var other = new LocalPod();
        await other.StartAsync(s_all["rdb"], _deadline.Token);
        await other.SendAsync(_deadline.Token, RespCommand.Create("SET", "who", "the snapshot"));
        await other.StopAsync(_deadline.Token);
        await using var server = new LocalPod();
        await server.StartAsync(s_all["both"], _deadline.Token);
        await server.SendAsync(_deadline.Token, RespCommand.Create("SET", "who", "the append-only file"));
        await server.KillAsync(_deadline.Token);
        File.Copy(Path.Combine(other.Store, "dump.rdb"), Path.Combine(server.Store, "dump.rdb"), overwrite: true);

        await server.StartAsync(s_all["both"], _deadline.Token);

        var reply = await server.SendAsync(_deadline.Token, RespCommand.Create("GET", "who"));
        Assert.Equal("the append-only file", reply[0].Text);
    }

    /// <summary>Redis alone would start empty here, or with what is long over: it reads one of the two only.</summary>
    [Theory]
    [MemberData(nameof(Changes))]
    public Task Persistence_Changed_KeepsEveryKey(string version, string before, string after) =>
        ChangeAsync(version, before, after);

    [PinnedServersTheory]
    [MemberData(nameof(NewerChanges))]
    public Task Persistence_ChangedOnNewerServers_KeepsEveryKey(string version, string before, string after) =>
        ChangeAsync(version, before, after);

    /// <summary>Wherever the start that carries the data over is killed, the next one has all of it.</summary>
    [Theory]
    [InlineData("rdb", "aof")]
    [InlineData("both", "rdb")]
    public async Task Persistence_ChangeKilledAnywhere_KeepsEveryKey(string before, string after)
    {
        await using var server = new LocalPod();
        await server.StartAsync(s_all[before], _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(200, _deadline.Token);
        await server.StopAsync(_deadline.Token);

        foreach (var lines in new[] { 3, 8, 14, 17, 20, 23, 26 })
            await server.StartAndKillAsync(s_all[after], lines, _deadline.Token);
        await server.StartAsync(s_all[after], _deadline.Token);

        Assert.Equal(200, await writes.KeptAsync(_deadline.Token));
    }

    /// <summary>A cluster's node, the only one that has its keys: it owns its slots, and every key is there.</summary>
    [Theory]
    [InlineData("rdb", "aof")]
    [InlineData("both", "rdb")]
    public async Task Persistence_ChangedInACluster_KeepsEveryKey(string before, string after)
    {
        await using var server = new LocalPod { Kind = ServerKind.Cluster };
        ClusterPods.Join(server, [new(0, server.Address)]);
        await StartAsync(before);
        await server.SendAsync(_deadline.Token, RespCommand.Create("CLUSTER", "ADDSLOTSRANGE", "0", "16383"));
        await UntilAsync(server, ["CLUSTER", "INFO"], "cluster_state:ok");
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(200, _deadline.Token);
        await server.StopAsync(_deadline.Token);

        await StartAsync(after);

        await UntilAsync(server, ["CLUSTER", "INFO"], "cluster_state:ok");
        Assert.Equal(200, await writes.KeptAsync(_deadline.Token));

        async Task StartAsync(string persistence)
        {
            await server.CreateAsync(
                ClusterPods.Config(server, s_all[persistence], RedisClusterDefaults.NodeTimeout), _deadline.Token);
            await server.UntilReadyAsync(true, _deadline.Token);
        }
    }

    private async Task ChangeAsync(string version, string before, string after)
    {
        await using var server = new LocalPod(version);
        await server.StartAsync(s_all[before], _deadline.Token);
        var writes = new NumberedWrites(server);
        await writes.WriteAsync(200, _deadline.Token);
        await server.StopAsync(_deadline.Token);

        await server.StartAsync(s_all[after], _deadline.Token);
        Assert.Equal(200, await writes.KeptAsync(_deadline.Token));
        await server.KillAsync(_deadline.Token);
        await server.StartAsync(s_all[after], _deadline.Token);
        Assert.Equal(200, await writes.KeptAsync(_deadline.Token));

        // And back, with what was written meanwhile.
        await writes.WriteAsync(100, _deadline.Token);
        await server.StopAsync(_deadline.Token);
        await server.StartAsync(s_all[before], _deadline.Token);
        Assert.Equal(300, await writes.KeptAsync(_deadline.Token));
    }

    private Task UntilSavedAsync(IServer server) =>
        UntilAsync(server, ["INFO", "persistence"], "rdb_changes_since_last_save:0\r");

    private async Task UntilAsync(IServer server, string[] command, string text)
    {
        while (true)
        {
            var info = await server.SendAsync(_deadline.Token, RespCommand.Create(command));
            if (info[0].Text.Contains(text, StringComparison.Ordinal))
                return;
            await Task.Delay(50, _deadline.Token);
        }
    }
}

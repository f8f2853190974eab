using Redis.Tests.Backups;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Takeover;

/// <summary>A takeover ends with all keys and one writable side, or leaves the source as it was.</summary>
public sealed class TakeoverTests : TakeoverFixture
{
    private const string Valkey = TestServers.Valkey91, Oldest = TestServers.System;

    [PinnedServersTheory]
    [InlineData(Oldest, BackupTopology.Standalone, TestServers.Redis88, BackupTopology.Cluster, false)]
    [InlineData(TestServers.Redis88, BackupTopology.Cluster, Oldest, BackupTopology.Standalone, false)]
    [InlineData(TestServers.Redis88, BackupTopology.Cluster, Valkey, BackupTopology.Twemproxy, true)]
    [InlineData(Valkey, BackupTopology.Cluster, TestServers.Redis74, BackupTopology.Cluster, true)]
    public async Task AnyShapeAndVersion_AfterARehearsal_HasEqualContents(
        string from, BackupTopology shape, string to, BackupTopology topology, bool inPieces)
    {
        await using var old = await StartAsync(shape, from);
        await using var desired = await StartAsync(topology, to);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old, expiresFields: from != Oldest && to != Oldest);
        for (var shard = 0; inPieces && shard < desired.Shards; shard++)
            await desired.SendAsync(shard, "CONFIG SET maxmemory 7mb");
        var (before, settings) = (await DigestAsync(old), await SettingsAsync(old));
        var keys = (await old.InfoAsync(0)).KeyCount;

        scene.Request = scene.Request with { Rehearse = true };
        Assert.Contains("None differs", await scene.Run.RunAsync(Token));
        Assert.Equal((0, null), ((await desired.InfoAsync(0)).KeyCount, scene.Site.Record));
        Assert.Equal(settings, await SettingsAsync(old));
        scene.Request = scene.Request with { Rehearse = false };
        Assert.Contains("Clients now use", await scene.Run.RunAsync(Token));

        Assert.Equal(before, await DigestAsync(desired));
        Assert.Equal(keys, (await ReconnectedAsync(old, "DBSIZE")).Integer);
        Assert.Null((await scene.Run.ReadProgressAsync(Token)).Work);
    }

    [PinnedServersTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task KeyOfATypeThatTheEngineLacks_IsRefusedBeforeTheFence_AlsoIfNoSampleHasIt(bool isSampled)
    {
        await using var old = await StartAsync(BackupTopology.Standalone, TestServers.Redis88);
        await using var desired = await StartAsync(BackupTopology.Standalone, Valkey);
        using var scene = new TakeoverScene(old, desired, Token);
        if (isSampled)
            await AddVectorsAsync();
        else
            scene.BeforeTheFence(AddVectorsAsync);

        Assert.Contains("vectorset", await scene.RefusalAsync());

        Assert.Equal("", await WriteAsync(old));
        Assert.False(scene.Site.IsSwitched);

        Task AddVectorsAsync() => old.SendAsync(0, "VADD vectors VALUES 2 1 2 one");
    }

    /// <summary>It lacks commands of the digest, so a twin has the same keys. Its streams lack counters.</summary>
    [PinnedServersTheory]
    [InlineData(BackupTopology.Standalone, BackupTopology.Cluster)]
    [InlineData(BackupTopology.Cluster, BackupTopology.Standalone)]
    public async Task Redis6_UnderLoad_HasEqualContents(BackupTopology shape, BackupTopology topology)
    {
        await using var old = await StartAsync(shape, TestServers.Redis62);
        await using var twin = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(topology, TestServers.Redis88);
        using var scene = new TakeoverScene(old, desired, Token);
        await Task.WhenAll(SampleData.FillAsync(old), SampleData.FillAsync(twin));
        await twin.SendAsync(0, "FUNCTION FLUSH");
        await using var client = Client(scene, old, desired);

        scene.Request = scene.Request with { Rehearse = true };
        Assert.Contains("None differs", await scene.Run.RunAsync(Token));
        scene.Request = scene.Request with { Rehearse = false };
        await scene.Run.RunAsync(Token);

        await client.FinishAsync(Token);
        Assert.Equal((await DigestAsync(twin)).Select(Known), (await DigestAsync(desired)).Select(Known));
        Assert.Contains("min-replicas-to-write 99", await SettingsAsync(old));

        static string Known(string line) => line.Split(" stream ")[0];
    }

    [Fact]
    [Trait("Category", "Default")]
    public async Task ChangesThatTrackingMisses_AndOtherDatabases_AreCopiedInThePause()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        scene.BeforeTheFence(async () => Assert.DoesNotContain(
            await old.SendAsync(0,
            [
                .. ("XACK stream:small work 1-1;XGROUP CREATE stream:small late 0;XGROUP CREATE newer g $ MKSTREAM;"
                    + "FUNCTION DELETE shop;MOVE key:1 3;DEL key:2;RENAME set:small set:other;PERSIST key:3")
                    .Split(';').Select(line => RespCommand.Create(line.Split(' '))),
            ]),
            reply => reply.IsError));
        await using var client = Client(scene, old, desired);

        await scene.Run.RunAsync(Token);

        await client.FinishAsync(Token);
        Assert.Equal(await DigestAsync(old), await DigestAsync(desired));
        Assert.Equal("NOREPLICAS", await WriteAsync(old));
    }

    [Theory]
    [InlineData("FLUSHALL")]
    [InlineData("SWAPDB 0 1")]
    [InlineData("FAILOVER")]
    public async Task SourceChangesAltogether_TheCopyStartsAgain(string command)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        var master = command == "FAILOVER" ? 1 : 0;
        scene.BeforeTheFence(async () =>
        {
            await old.SendAsync(0, command);
            await old.UntilAsync(1 - master, info => info.Text("master_link_status") == "up");
            await old.SendAsync(master, "SET later 1");
        });

        await scene.Run.RunAsync(Token);

        Assert.Equal("RI8014", Assert.Single(scene.Warnings).Code);
        Assert.Equal(await DigestAsync(old, master), await DigestAsync(desired));
        Assert.Equal("NOREPLICAS", await WriteAsync(old, master));
    }

    [Theory]
    [InlineData(BackupTopology.Standalone, 1)]
    [InlineData(BackupTopology.Cluster, 5)]
    public async Task KilledAtEachStepOfTheSwitch_TheNextRunFinishes_AndNoWriteIsLost(BackupTopology shape, int stride)
    {
        for (var (steps, isKilled) = (0, true); isKilled; steps += stride)
        {
            await using var old = await StartAsync(shape);
            await using var desired = await StartAsync(BackupTopology.Standalone);
            using var scene = new TakeoverScene(old, desired, Token);
            await using var client = Client(scene, old, desired);

            isKilled = await scene.KillAsync(steps);
            await scene.Run.RunAsync(Token);

            await client.FinishAsync(Token);
            Assert.Equal(TakeoverStage.Switched, scene.Site.Record!.Stage);
            Assert.Contains("min-replicas-to-write 99", await SettingsAsync(old));
        }
    }

    /// <summary>Every shard has all keys, so a copy of those that no client sees would show in the count.</summary>
    [Fact]
    public async Task PoolOfANutcrackerFile_EachKeyComesFromOneShard_AndAllShardsAreFenced()
    {
        await using var old = await StartAsync(BackupTopology.Twemproxy);
        await using var desired = await StartAsync(BackupTopology.Cluster);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendToMastersAsync([.. Enumerable.Range(0, 100).Select(i => RespCommand.Create("INCR", $"{i}:key"))]);

        var summary = await scene.Run.RunAsync(Token);

        Assert.Equal(100, await desired.CountKeysAsync());
        Assert.Contains("but not 200 keys", summary);
        for (var shard = 0; shard < old.Shards; shard++)
            Assert.Equal("NOREPLICAS", await WriteAsync(old, shard));
    }

    [Fact]
    public async Task SourceOnlySpeaksTls_IsTakenOverWithTheFilesOfItsSecret()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, hasTls: true);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        scene.Site.Source = new() { Tls = TlsSettings.FromSecret(old.TlsFiles.ToDictionary()) };

        Assert.Contains("Writers waited", await scene.Run.RunAsync(Token));

        Assert.Equal("1", (await desired.SendAsync(0, "GET a")).Text);
    }

    [Fact]
    public async Task TargetsReplicaIsDisconnected_TheSourceIsOnlyFencedWhenItHasTheKeys()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        await desired.SendAsync(1, "REPLICAOF NO ONE");
        var waiting = new TaskCompletionSource();
        scene.Report = message =>
        {
            if (message.Contains("0 of 1 replica"))
                waiting.TrySetResult();
        };

        var running = scene.Run.RunAsync(Token);

        Assert.Same(waiting.Task, await Task.WhenAny(waiting.Task, running));
        Assert.Equal("", await WriteAsync(old));
        await desired.SendAsync(1, $"REPLICAOF 127.0.0.1 {desired[0].Port}");
        await running;
        Assert.Equal("1", (await desired.SendAsync(1, "GET a")).Text);
    }

    [Fact]
    public async Task AfterTheSwitch_NothingIsCopiedAgain_EvenWithoutTheRecord()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        await using var third = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        using var second = new TakeoverScene(old, third, Token);
        await old.SendAsync(0, "SET a old");
        await scene.Run.RunAsync(Token);
        await desired.SendAsync(0, "SET a new");
        var done = scene.Site.Record!;

        Assert.Contains("RI8012", await second.RefusalAsync());
        foreach (var record in new[] { null, done with { Stage = TakeoverStage.Copying } })
        {
            scene.Site.Record = record;
            Assert.Null(await scene.Run.RunAsync(Token));
            await scene.Run.ForgetAsync(Token);
            Assert.Equal("NOREPLICAS", await WriteAsync(old));
        }

        await ReconnectedAsync(old, "CONFIG SET min-replicas-to-write 0");
        scene.Site.Record = done with { Stage = TakeoverStage.Switching };
        Assert.Contains("RI8016", await scene.RefusalAsync());
        scene.Request = scene.Request with { Nodes = [$"127.0.0.1:{third[0].Port}"] };
        Assert.Contains("RI8013", await scene.RefusalAsync());
        Assert.Equal("new", (await desired.SendAsync(0, "GET a")).Text);
    }

    [Theory]
    [InlineData("-config -sync -psync -migrate")]
    [InlineData("-config -client -hello")]
    public async Task ManagedSource_NeedsStoppedWriters_AndChecksThat(string blocked)
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Cluster);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        await old.SendAsync(0, $"ACL SETUSER cloud on >secret ~* &* +@all {blocked}");
        scene.Site.Source = new() { Login = new("cloud", "secret") };

        Assert.Contains("RI8004", await scene.RefusalAsync());
        scene.Request = scene.Request with { WritersStopped = true };
        await using (Client(scene, old, desired))
            Assert.Contains("RI8014", await scene.RefusalAsync());
        await scene.Run.RunAsync(Token);

        Assert.Equal(await DigestAsync(old), await DigestAsync(desired));
    }

    [Fact]
    public async Task TargetHasKeysOrTooLittleMemory_OrTheSourceHasOpenSlots_NothingIsSwitched()
    {
        await using var old = await StartAsync(BackupTopology.Cluster);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        await desired.SendAsync(0, "SET mine 1");
        Assert.Contains("RI8011", await scene.RefusalAsync());
        await desired.SendAsync(0, "DEL mine");
        Assert.Contains("clients use them", await scene.RefusalAsync());
        await desired.SendAsync(0, "CONFIG SET maxmemory 3mb maxmemory-policy allkeys-random");
        Assert.Contains("RI8014", await scene.RefusalAsync());
        await old.SendAsync(0, $"CLUSTER SETSLOT 0 MIGRATING {(await old.SendAsync(1, "CLUSTER MYID")).Text}");
        Assert.Contains("has open slots", await scene.RefusalAsync());

        Assert.False(scene.Site.IsSwitched);
        Assert.Contains("min-replicas-to-write 0", await SettingsAsync(old));
    }

    private static CountingClient Client(TakeoverScene scene, BackedUpServers old, BackedUpServers desired) =>
        new(scene.Site, CountingClient.PortsOf(old), CountingClient.PortsOf(desired));
}

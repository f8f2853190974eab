using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>Restores into servers that have keys, functions and clients.</summary>
public sealed class PartialRestoreTests : BackupTest
{
    private const int Keys = 300;

    [Theory]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public async Task OneShardIsFlushed_OnlyThatShardIsFilled_AndNewKeysStay(BackupTopology topology)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, 3, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await FillShardsAsync(servers);
        await servers.SendAsync(2, Library("lost", "lost"));
        var id = await pod.BackUpAsync();
        // The files of other shards aren't needed, so their damage doesn't matter.
        var other = pod.PathOf(id, pod.ManifestOf(id).Files.Single(file => file.Shard == "shard-0").Name);
        await File.WriteAllBytesAsync(other, new byte[new FileInfo(other).Length], Token);
        var lost = await KeysAsync(servers, 2);
        var deleted = (await KeysAsync(servers, 0))[0];
        await servers.SendAsync(0, $"DEL {deleted}");
        var changes = await ChangesAsync(servers, 0, 1);

        // The second time, the same backup is restored after another accident.
        foreach (var run in new[] { "first", "second" })
        {
            foreach (var line in new[] { "FLUSHALL", "FUNCTION DELETE lost", $"SET {lost[0]} {run}" })
                await servers.SendAsync(2, line);
            pod.RestoreInto(servers);
            await pod.FailsAsync(RestoreCommand, "RI7030 .*RI7061");
            pod.RestoreInto(servers, Filling(new() { Shards = [2] }) with { Run = run });

            Assert.StartsWith($"restored {lost.Count} keys", await pod.SucceedsAsync(RestoreCommand));

            Assert.Equal(lost, await KeysAsync(servers, 2));
            Assert.Equal(run, (await servers.SendAsync(2, $"GET {lost[0]}")).Text);
            Assert.Single((await servers.SendAsync(2, "FUNCTION LIST LIBRARYNAME lost")).Items);
            Assert.Equal(changes, await ChangesAsync(servers, 0, 1));
        }
    }

    [Theory]
    [InlineData(BackupTopology.Standalone, 0)]
    [InlineData(BackupTopology.Sentinel, 1)]
    public async Task OneDatabaseIsFlushed_OnlyThatDatabaseIsFilled(BackupTopology topology, int replicas)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, 1, replicas, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, [.. Enumerable.Range(0, 100).Select(Set)]);
        await servers.SendAsync(0, [RespCommand.Create("SELECT", "3"), .. Enumerable.Range(0, 50).Select(Set)]);
        await servers.SendAsync(0, Library("retired", "retired"));
        await pod.BackUpAsync();
        await SendAsync(servers, "FLUSHDB", "SET key:1 newer", "SELECT 0", "DEL key:2", "FUNCTION FLUSH");
        pod.RestoreInto(servers);
        await pod.FailsAsync(RestoreCommand, "RI7030 ");
        pod.RestoreInto(servers, Filling(new() { Databases = [3] }));

        var plan = Document.Read<RestorePlan>(await pod.SucceedsAsync(PlanCommand)).Value!;
        var summary = await pod.SucceedsAsync(RestoreCommand);

        Assert.StartsWith("the keys of database 3 from backup ", plan.Summary);
        Assert.Matches("^restored 50 keys from [^;]+; the servers already had 1 of them, which were kept$", summary);
        var info = await servers.InfoAsync(replicas);
        Assert.Equal(new Dictionary<int, long> { [0] = 99, [3] = 50 }, info.PersistentKeys);
        Assert.Empty((await servers.SendAsync(0, "FUNCTION LIST")).Items);
        await servers.SendAsync(0, "SELECT 3");
        Assert.Equal("newer", (await servers.SendAsync(0, "GET key:1")).Text);
    }

    [Fact]
    public async Task BackupOfOtherShards_GivesAShardTheKeysThatBelongToItNow()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await FillShardsAsync(old);
        await pod.BackUpAsync();
        await FillShardsAsync(servers);
        var lost = await KeysAsync(servers, 1);
        await servers.SendAsync(1, "FLUSHALL");
        var changes = await ChangesAsync(servers, 0, 2);
        pod.RestoreInto(servers, Filling(new() { Shards = [1] }));

        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(lost, await KeysAsync(servers, 1));
        Assert.Equal(changes, await ChangesAsync(servers, 0, 2));
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public Task Functions_OfAnApplication_InOtherTopologies(BackupTopology topology) =>
        Functions_OfAnApplication_StopNeitherABackupNorARestore(topology);

    [Theory]
    [InlineData(BackupTopology.Standalone)]
    public async Task Functions_OfAnApplication_StopNeitherABackupNorARestore(BackupTopology topology)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendToMastersAsync(
            Library("same", "one"), Library("renamed", "two"), Library("lost", "three"), Library("changed", "four"),
            MarkerOf("forged"));
        await servers.SendToOwnerAsync("SET key old");
        var id = await pod.BackUpAsync();
        await servers.SendToMastersAsync(MarkerOf($"{pod.Folder}: {id}"));
        pod.RestoreInto(servers, new() { Backup = id, Run = "unknown to applications" });
        await pod.FailsAsync(RestoreCommand, "RI7030 ");
        await servers.SendToMastersAsync(
            RespCommand.Create("FLUSHALL"), RespCommand.Create("FUNCTION", "FLUSH"), Library("same", "one"),
            Library("newer", "two"), Library("changed", "five"), Library("squatter", ServerMarker.Restore.Library));

        var summary = await pod.SucceedsAsync(RestoreCommand);

        Assert.Contains("differ from the backup, and were kept: changed;", summary);
        Assert.EndsWith("because other libraries have their functions: renamed", summary);
        Assert.Equal("old", (await servers.SendToOwnerAsync("GET key")).Text);
        for (var shard = 0; shard < servers.Shards; shard++)
        {
            Assert.Equal("newer", (await servers.SendAsync(shard, "FCALL two 0")).Text);
            Assert.Equal("lost", (await servers.SendAsync(shard, "FCALL three 0")).Text);
        }
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public Task HalfARestore_InOtherTopologies(BackupTopology topology) =>
        HalfARestore_WhoseMarkerIsFlushed_IsNoBackup_AndCanBeFinished(topology);

    [Theory]
    [InlineData(BackupTopology.Standalone)]
    public async Task HalfARestore_WhoseMarkerIsFlushed_IsNoBackup_AndCanBeFinished(BackupTopology topology)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token);
        await using var pod = new BackupPod(servers, Token);
        var backUp = pod.Settings;
        await WriteKeysAsync(100);
        await pod.BackUpAsync();
        await servers.SendToMastersAsync("FLUSHALL");
        await WriteKeysAsync(70);
        await servers.SendToOwnerAsync($"SET {KeyRebuilder.Unfinished}1 half");
        for (var shard = 0; shard < servers.Shards; shard++)
        {
            // In a cluster, a master's record has the first of these names that it owns.
            var record = Enumerable.Range(0, Keys).Select(number => $"{RestoreProgress.KeyPrefix}0:{number}")
                .First(name => topology != BackupTopology.Cluster || servers.ShardOf(name) == shard);
            await servers.SendAsync(shard, $"SET {record} record");
        }

        pod.RecordUnfinishedRestore("backup one");
        await pod.FailsAsync(RunCommand, "RI7033 .* backup one hasn");
        pod.RestoreInto(servers, Filling(new() { Shards = [.. Enumerable.Range(0, servers.Shards)] }));
        await pod.SucceedsAsync(RestoreCommand);
        pod.RecordUnfinishedRestore("");
        pod.Settings = backUp;

        Assert.Contains("has 100 keys", await pod.SucceedsAsync(RunCommand));

        Task WriteKeysAsync(int count) =>
            Task.WhenAll(Enumerable.Range(0, count).Select(number => servers.SendToOwnerAsync($"SET {number}:key 1")));
    }

    [Fact]
    public async Task NewKeys_LeaveNoRoom_NothingIsWrittenOrEvicted()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "DEBUG POPULATE 6000 old 1000");
        await pod.BackUpAsync();
        await SendAsync(
            servers, "FLUSHALL", "DEBUG POPULATE 6000 new 1000", "CONFIG SET maxmemory 12mb",
            "CONFIG SET maxmemory-policy allkeys-lru");
        pod.RestoreInto(servers, Filling(new() { Shards = [0] }));

        await pod.FailsAsync(RestoreCommand, "RI7018 .*RI7061");
        Assert.Equal(6000, (await servers.InfoAsync(0)).KeyCount);

        // Keys that the server still has need no more room.
        await SendAsync(servers, "FLUSHALL", "DEBUG POPULATE 5900 old 1000");
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(6000, (await servers.InfoAsync(0)).KeyCount);
    }

    [Fact]
    public async Task OtherDatabaseHasGrown_SinceTheBackupOfAFullServer_NothingIsEvicted()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await SendAsync(
            servers, "CONFIG SET maxmemory 20mb maxmemory-policy allkeys-lru", "DEBUG POPULATE 9000 old 1000",
            "SELECT 1", "DEBUG POPULATE 6000 old 1000");
        await pod.BackUpAsync();
        await SendAsync(servers, "FLUSHDB", "SELECT 0", "DEBUG POPULATE 4000 new 1000");
        pod.RestoreInto(
            servers, Filling(new() { Databases = [1] }) with { MaxMemory = 20 << 20, Policy = "allkeys-lru" });

        await pod.FailsAsync(RestoreCommand, "RI7018 .*allowDataLoss.*RI7061");

        Assert.Equal(13000, (await servers.InfoAsync(0)).KeyCount);
    }

    [Fact]
    public async Task FirstRun_ScansNothing_SkipsLeftoversInTheBackup_AndSavesTheEndOfTheMarker()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await SendAsync(
            servers, "SET old 1", $"SET {KeyRebuilder.Unfinished}1 half", $"SET {RestoreProgress.KeyPrefix}0:7 record");
        await pod.BackUpAsync();
        await SendAsync(servers, "FLUSHALL", "SET new 1", "CONFIG RESETSTAT");
        pod.RestoreInto(servers, Filling(new() { Shards = [0] }) with { HasSaveRules = true });

        Assert.StartsWith("restored 1 key ", await pod.SucceedsAsync(RestoreCommand));

        Assert.Equal(["new", "old"], await KeysAsync(servers, 0));
        Assert.DoesNotContain("cmdstat_scan", (await servers.SendAsync(0, "INFO commandstats")).Text);
        Assert.Equal(0, (await ChangesAsync(servers, 0))[0]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Clients_DeleteKeysMeanwhile_OnlyAFlushFailsTheRestore(bool flushes)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, [.. Enumerable.Range(0, Keys).Select(Set)]);
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        pod.RestoreInto(servers, Filling(new() { Shards = [0] }));
        // The restore can't end until the replica follows again.
        await servers.SendAsync(1, "REPLICAOF 127.0.0.1 1");

        var agent = await pod.StartAsync(RestoreCommand);
        await servers.UntilAsync(0, info => info.PersistentKeys.GetValueOrDefault(0) == Keys);
        await SendAsync(servers, "DEL key:1", "EXPIRE key:2 900", "FUNCTION FLUSH", flushes ? "FLUSHALL" : "PING");
        await servers.SendAsync(1, $"REPLICAOF 127.0.0.1 {servers[0].Port}");
        await agent.WaitForExitAsync(Token);

        Assert.True(agent.ExitCode == (flushes ? 1 : 0), pod.Log);
        if (flushes)
            await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(flushes ? Keys : Keys - 1, (await servers.InfoAsync(0)).KeyCount);
    }

    private static RestoreRequest Filling(RestoreScope scope) =>
        new() { Backup = RestoreRequest.Latest, Scope = scope };

    private static RespCommand Set(int number) => RespCommand.Create("SET", $"key:{number}", "old");

    private static RespCommand MarkerOf(string text) => ServerMarker.Restore.Write(text);

    /// <summary>A library whose only function returns the library's name.</summary>
    private static RespCommand Library(string name, string function) => RespCommand.Create(
        "FUNCTION", "LOAD",
        $"#!lua name={name}\nredis.register_function('{function}', function() return '{name}' end)");

    private static async Task SendAsync(BackedUpServers servers, params string[] lines)
    {
        foreach (var line in lines)
            await servers.SendAsync(0, line);
    }

    /// <summary>Gives each shard its own keys. The masters of a cluster refuse all others.</summary>
    private static async Task FillShardsAsync(BackedUpServers servers)
    {
        var names = servers.Declared.Select(server => server.Shard).ToList();
        var ring = new KeyRing(servers.Ring);
        var fence = ServerMarker.Fence.Write(RingFenceText.Format(new(1, false, servers.Ring, null)));
        var isPool = servers.Topology == BackupTopology.Twemproxy;
        foreach (var (shard, name) in names.Index())
        {
            var own = Enumerable.Range(0, Keys).Where(i => !isPool || ring.ServerFor($"{i}:key").Name == name);
            await servers.SendAsync(shard, [.. own.Select(i => RespCommand.Create("SET", $"{i}:key", "old"))]);
            if (isPool)
                await servers.SendAsync(shard, fence);
        }
    }

    private static async Task<List<string>> KeysAsync(BackedUpServers servers, int shard) =>
        [.. (await servers.SendAsync(shard, "KEYS *")).Items.Select(key => key.Text).Order(StringComparer.Ordinal)];

    /// <summary>The numbers of writes to these shards, including writes of functions.</summary>
    private static async Task<long[]> ChangesAsync(BackedUpServers servers, params int[] shards) =>
    [
        .. (await Task.WhenAll(shards.Select(servers.InfoAsync)))
            .Select(info => info.Number("rdb_changes_since_last_save")),
    ];
}

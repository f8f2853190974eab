using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A restore gives the same contents in any shape, or refuses before it writes.</summary>
public sealed class RestoreTests : BackupTest
{
    private const string Valkey = TestServers.Valkey91, Oldest = TestServers.System;

    /// <summary>With so little memory, the large keys of the sample are rebuilt by commands.</summary>
    private static readonly RestoreRequest s_inPieces = new() { Backup = RestoreRequest.Latest, MaxMemory = 6 << 20 };

    [PinnedServersTheory]
    [Trait("Category", "Default")]
    [InlineData(Oldest, BackupTopology.Cluster, 3, Oldest, false, false)]
    [InlineData(TestServers.Redis88, BackupTopology.Cluster, 5, TestServers.Redis88, true, true)]
    [InlineData(Oldest, BackupTopology.Sentinel, 1, TestServers.Redis88, false, false)]
    [InlineData(TestServers.Redis88, BackupTopology.Twemproxy, 4, Oldest, false, true)]
    [InlineData(TestServers.Redis88, BackupTopology.Cluster, 3, Valkey, false, false)]
    [InlineData(Valkey, BackupTopology.Standalone, 1, TestServers.Redis74, false, false)]
    public async Task ThreeShards_IntoAnyShapeAndVersion_HaveEqualContents(
        string from, BackupTopology topology, int shards, string to, bool inPieces, bool isEncrypted)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token, from);
        await using var desired =
            await BackedUpServers.StartAsync(topology, shards, shards == 1 ? 1 : 0, Token, to);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old, expiresFields: from != Oldest && to != Oldest);
        if (isEncrypted)
            pod.Encrypt("the key");
        var id = await pod.BackUpAsync();
        pod.RestoreInto(desired, inPieces ? s_inPieces : null);

        var plan = Document.Read<RestorePlan>(await pod.SucceedsAsync(PlanCommand)).Value!;
        var summary = await pod.SucceedsAsync(RestoreCommand);

        Assert.StartsWith($"backup {id} of shop/orders: 620 keys in ", plan.Summary);
        Assert.Equal($"restored 620 keys from {pod.Folder}: {id}", summary);
        var expected = await SampleData.DigestAsync(old);
        Assert.Equal(expected, await SampleData.DigestAsync(desired));
        if (shards == 1)
            Assert.Equal(620, (await desired.InfoAsync(1)).KeyCount);
        for (var shard = 0; topology == BackupTopology.Twemproxy && shard < shards; shard++)
        {
            var ring = new KeyRing(RingFenceText.ReadLines("", pod.Settings.Restore!.Ring!.Split('\n'))!);
            var keys = (await desired.SendAsync(shard, "KEYS key:*")).Items;
            Assert.All(keys, key => Assert.Equal($"shard-{shard}", ring.ServerFor(key.Text).Name));
        }
    }

    [Fact]
    public async Task PlainFiles_WithDatabases_OverTls_AreRestoredUnlessDamaged()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(
            BackupTopology.Standalone, 1, 0, Token, hasTls: true);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old);
        foreach (var line in new[] { "MOVE list:large 5", "MOVE key:3 15", "SAVE" })
            await old.SendAsync(0, line);
        var (file, bytes) = ($"{pod.Folder}/other.rdb", await File.ReadAllBytesAsync($"{old[0].Folder}/dump.rdb"));
        pod.RestoreInto(desired, s_inPieces with { Backup = null, Files = ["other.rdb"] });

        await pod.FailsAsync(PlanCommand, "RI7017 other.rdb: .* it doesn't exist");
        await File.WriteAllBytesAsync(file, bytes[..^100]);
        await pod.FailsAsync(RestoreCommand, "RI7017 other.rdb: .* wrong checksum");
        await File.WriteAllBytesAsync(file, bytes);
        Assert.Contains("1 RDB file of ", await pod.SucceedsAsync(PlanCommand));
        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    public async Task WhatDoesNotFit_IsRefusedAllAtOnce_AndNothingIsWritten(string version)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, version);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old, expiresFields: true);
        foreach (var line in new[] { "MOVE key:1 3", "VADD vectors VALUES 2 1 2 one", "DEBUG POPULATE 100000 more" })
            await old.SendAsync(0, line);
        var id = await pod.BackUpAsync();
        await desired.SendAsync(1, "CONFIG SET maxmemory 3mb maxmemory-policy allkeys-lru");
        pod.RestoreInto(desired, new() { Backup = id, MaxMemory = 3 << 20 });

        await pod.FailsAsync(PlanCommand, "RI7018 .* database 3.*RI7018 new/orders: .* maxmemory");
        await pod.FailsAsync(
            RestoreCommand, "RI7018 .* type vectorset.* database .* hash fields .*RI7018 shard-1: .* maxmemory");
        var bytes = await File.ReadAllBytesAsync(pod.PathOf(id, "shard-0.rdb"));
        bytes[5000] ^= 1;
        await File.WriteAllBytesAsync(pod.PathOf(id, "shard-0.rdb"), bytes);
        await pod.FailsAsync(RestoreCommand, "RI7017 .* wrong checksum");
        await desired.SendAsync(1, "SET mine 1");
        await pod.FailsAsync(RestoreCommand, "RI7030 .* they have 1 key");

        Assert.Matches(@"^0 mine string -1 \w+,\[\]$", string.Join(',', await SampleData.DigestAsync(desired)));
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88, TestServers.Redis86)]
    [InlineData(TestServers.Redis88, Valkey)]
    [InlineData(Valkey, Valkey)]
    public async Task KeysAndFieldsThatHaveExpiredSinceTheBackup_AreLeftOut(string from, string to)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, from);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, to);
        await using var pod = new BackupPod(old, Token);
        string[] lines =
            ["SET key v EX 5", "HSETEX gone EX 5 FIELDS 1 a b", "HSETEX half EX 5 FIELDS 1 a b", "HSET half c d"];
        foreach (var line in to == TestServers.Redis86 ? [.. lines, "VADD vectors VALUES 2 1 2 one"] : lines)
            await old.SendAsync(0, line);
        await pod.BackUpAsync();
        await old.UntilAsync(0, info => info.ExpiringKeyCount + info.ExpiringHashCount == 0);
        pod.RestoreInto(desired);

        await pod.SucceedsAsync(RestoreCommand);

        await desired.UntilAsync(0, info => info.ExpiringHashCount == 0);
        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    [Fact]
    public async Task FilesWithDifferentFunctions_AreRefused_UnlessTheServerHasTheLibrary()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(old, Token);
        foreach (var shard in new[] { 0, 1 })
        {
            await old.SendAsync(shard, Library(shard));
            await old.SendAsync(shard, "SAVE");
            File.Copy($"{old[shard].Folder}/dump.rdb", $"{pod.Folder}/{shard}.rdb");
        }

        pod.RestoreInto(desired, new() { Files = ["0.rdb", "1.rdb"] });
        await pod.FailsAsync(RestoreCommand, "RI7022 .* the library mine");

        await desired.SendAsync(0, Library(7));
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(7, (await desired.SendAsync(0, "FCALL which 0")).Integer);

        static RespCommand Library(int version) => RespCommand.Create(
            "FUNCTION", "LOAD", $"#!lua name=mine\nredis.register_function('which', function() return {version} end)");
    }

    [Fact]
    public async Task KeysThatAMoveHasLeftAtOtherShards_AndNotes_AreLeftOut()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(old, Token);
        var ring = new RingPool("", [new("shard-0", "a", 1, 1), new("shard-1", "b", 1, 1)]);
        string[] keys = ["apple", "pear", "plum", "fig", "lime", "date"];
        for (var shard = 0; shard < 2; shard++)
        {
            await old.SendAsync(shard, ServerMarker.Fence.Write(RingFenceText.Format(new(1, false, ring, null))));
            await old.SendAsync(shard, [.. keys.Select(key => RespCommand.Create("SET", key, $"shard-{shard}"))]);
        }

        await pod.BackUpAsync();
        pod.RestoreInto(desired);

        Assert.Contains("; 6 more were left out: their shard", await pod.SucceedsAsync(RestoreCommand));
        foreach (var key in keys)
            Assert.Equal(new KeyRing(ring).ServerFor(key).Name, (await desired.SendAsync(0, $"GET {key}")).Text);
        Assert.Empty((await desired.SendAsync(0, "FUNCTION LIST")).Items);
    }

    [Fact]
    public async Task KilledAgainAndAgain_AndAFailover_EndWithAllKeys_AndKeepWhatClientsWrote()
    {
        const string DeleteMore = "for _, key in ipairs(redis.call('KEYS', 'more:*')) do redis.call('DEL', key) end";
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 1, Token);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old);
        await old.SendAsync(0, [RespCommand.Create("DEBUG", "POPULATE", "400000", "more")]);
        await pod.BackUpAsync();
        pod.RestoreInto(desired, s_inPieces);
        foreach (var share in new[] { 1, 2, 3 })
        {
            await pod.StartAsync(RestoreCommand);
            await pod.UntilCopiedAsync(percent: share);
        }

        pod.Kill();
        foreach (var servers in new[] { old, desired })
            await servers.SendAsync(0, "SET key:0 newer");
        var agent = await pod.StartAsync(RestoreCommand);
        await pod.UntilCopiedAsync(percent: 2);
        var heir = (await Task.WhenAll(Enumerable.Range(3, 3).Select(desired.InfoAsync))).ToList()
            .FindIndex(info => info.Number("master_port") == desired[0].Port) + 3;
        desired[0].Kill();
        await desired.SendAsync(heir, "CLUSTER FAILOVER TAKEOVER");
        await pod.UntilLoggedAsync("0 of 1 replica (0 connected)");
        Assert.False(agent.HasExited);
        desired[0].Restart();
        await agent.WaitForExitAsync(Token);

        Assert.True(agent.ExitCode == 0 && pod.Log.Contains("\"wait\""), pod.Log);
        Assert.Equal(
            400_620, (await Task.WhenAll(new[] { heir, 1, 2 }.Select(desired.InfoAsync))).Sum(i => i.KeyCount));
        foreach (var (servers, master) in new[] { (old, 0), (desired, heir), (desired, 1), (desired, 2) })
            await servers.SendAsync(master, [RespCommand.Create("EVAL", DeleteMore, "0")]);

        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired, heir, 1, 2));
    }

    [Fact]
    public async Task ServersThatEvictMeanwhile_FailIt_AndItContinuesWithMoreMemory()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, [RespCommand.Create("DEBUG", "POPULATE", "500000")]);
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        pod.RestoreInto(servers);

        var agent = await pod.StartAsync(RestoreCommand);
        await pod.UntilCopiedAsync(percent: 1);
        await servers.SendAsync(0, "CONFIG SET maxmemory 8mb maxmemory-policy allkeys-random");
        await agent.WaitForExitAsync(Token);

        Assert.Matches("RI7025 .* have evicted", pod.Log);
        await servers.SendAsync(0, "CONFIG SET maxmemory 0");
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(500000, (await servers.InfoAsync(0)).KeyCount);
    }
}

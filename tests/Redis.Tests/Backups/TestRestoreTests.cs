using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A test restore fails if a real one would, and only records what it knows about the backup.</summary>
public sealed class TestRestoreTests : BackupTest
{
    private const string Valkey = TestServers.Valkey91;

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    [InlineData(BackupTopology.Twemproxy)]
    public Task DamagedValue_InOtherTopologies(BackupTopology topology) =>
        DamagedValue_WithARightChecksumOrNone_FailsTheTest_AndIsNeverRestored(topology, TestServers.System);

    [PinnedServersTheory]
    [InlineData(BackupTopology.Standalone, TestServers.System)]
    [InlineData(BackupTopology.Standalone, TestServers.Redis88)]
    [InlineData(BackupTopology.Standalone, Valkey)]
    public async Task DamagedValue_WithARightChecksumOrNone_FailsTheTest_AndIsNeverRestored(
        BackupTopology topology, string version)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token, version);
        await using var pod = new BackupPod(servers, Token);
        for (var server = 0; server < servers.Declared.Count; server++)
            await servers.SendAsync(server, "CONFIG SET rdbcompression no");
        foreach (var line in new[] { "HSET hash field value other thing", "SET a 1", "SET b 1", "SET c 1" })
            await servers.SendToOwnerAsync(line);
        var name = $"shard-{servers.ShardOf("hash")}.rdb";
        var id = await pod.BackUpAsync();
        var bytes = await File.ReadAllBytesAsync(pod.PathOf(id, name), Token);
        // The length of an entry of the listpack.
        bytes[bytes.AsSpan().IndexOf("value"u8) - 1] += 0x20;
        await File.WriteAllBytesAsync($"{pod.Folder}/plain.rdb", [.. bytes[..^8], .. new byte[8]], Token);
        BitConverter.GetBytes(SnapshotFormat.Checksum(bytes.AsSpan(..^8))).CopyTo(bytes, bytes.Length - 8);
        await File.WriteAllBytesAsync(pod.PathOf(id, name), bytes, Token);
        var manifest = pod.ManifestOf(id);
        var sum = SnapshotFormat.Sha256(new MemoryStream(bytes));
        var files = manifest.Files.Select(file => file.Name == name ? file with { Sha256 = sum } : file);
        await File.WriteAllTextAsync(
            pod.PathOf(id, BackupManifest.FileName), Document.Write(manifest with { Files = [.. files] }), Token);
        await servers.SendToMastersAsync("FLUSHALL");
        var empty = await SampleData.DigestAsync(servers);

        await pod.FailsAsync(TestCommand, $"RI7017 {name}: The (data .* is corrupt|file has [0-9]).*RI7005 ");
        Assert.False(pod.TestOf(id).HasPassed);
        pod.RestoreInto(servers, new() { Backup = id });
        await pod.FailsAsync(RestoreCommand, $"RI7017 {name}: The (data .* is corrupt|file has [0-9])");
        pod.RestoreInto(servers, new() { Files = ["plain.rdb"] });
        await pod.FailsAsync(RestoreCommand, "RI7023 plain.rdb: .* is corrupt");

        Assert.Equal(empty, await SampleData.DigestAsync(servers));
    }

    [Fact]
    public async Task DeploymentCannotTakeTheBackup_OrTheTestBreaks_FailsAndKeepsTheEarlierResult()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(1, "DEBUG POPULATE 60000");
        await servers.SendAsync(1, "MOVE key:1 3");
        var id = await pod.BackUpAsync();
        await pod.PassesAsync();
        var (passed, declared) = (pod.TestOf(id), pod.Declared);

        // Both shards together have room, so only the restore into one of them finds it.
        pod.Declared = declared with { MaxMemory = 5 << 20 };
        await pod.FailsAsync(TestCommand, "RI7018 shard-1: .* maxmemory .*RI7076 ");
        Assert.Matches(
            "The keys need .* can't be restored", Document.Read<LogLine>(pod.TerminationMessage).Value!.Reason);
        pod.Declared = declared with { Databases = 1 };
        await pod.FailsAsync(TestCommand, "RI7018 .* database 3.*RI7076 ");
        pod.Declared = declared;
        pod.TestServerArguments = ["--rename-command", "RESTORE", ""];
        await pod.FailsAsync(TestCommand, "RI7025 .*RI7077 ");

        Assert.DoesNotContain("up again", pod.Log);
        Assert.Equal(passed, pod.TestOf(id));
    }

    [Fact]
    public async Task ShardsWithDifferentFunctions_FailLikeTheirRestore()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        foreach (var shard in new[] { 0, 1 })
        {
            var code = $"#!lua name=mine\nredis.register_function('which', function() return {shard} end)";
            await servers.SendAsync(shard, RespCommand.Create("FUNCTION", "LOAD", code));
        }

        await pod.BackUpAsync();

        await pod.FailsAsync(TestCommand, "RI7022 .* library mine.* into new servers.* on all masters.*RI7076 ");
    }

    [Fact]
    public async Task DeclaredEncodings_ApplyToBothServers()
    {
        const string Encoding = "hash-max-listpack-entries 1000";
        const string Fill = "for i = 1, 250 do "
            + "for field = 1, 800 do redis.call('HSET', i, field, 1) end end";
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, $"CONFIG SET {Encoding}");
        await servers.SendAsync(0, [RespCommand.Create("EVAL", Fill, "0")]);
        await pod.BackUpAsync();

        // As hash tables, the keys would take twice as much.
        pod.Declared = new() { MaxMemory = 5 << 20, Config = $"{Encoding}\nio-threads 2\n" };

        await pod.PassesAsync();
    }
}

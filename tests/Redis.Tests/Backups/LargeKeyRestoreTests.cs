using System.Security.Cryptography;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A key that a server can hold is restored, or refused by name before the first write.</summary>
public sealed class LargeKeyRestoreTests : BackupTest
{
    private const int Mebibyte = 1 << 20;

    /// <summary>The limits of a server with 128Mi.</summary>
    private const string Limits = "CONFIG SET maxmemory 33mb maxmemory-clients 12mb proto-max-bulk-len 33mb";

    private static readonly RestoreRequest s_request = new()
    {
        Backup = RestoreRequest.Latest,
        MaxMemory = 33 * Mebibyte,
        MemoryLimit = 128 * Mebibyte,
    };

    [PinnedServersTheory]
    [InlineData(BackupTopology.Standalone, 1, 0)]
    [InlineData(BackupTopology.Sentinel, 1, 1)]
    [InlineData(BackupTopology.Cluster, 3, 0)]
    [InlineData(BackupTopology.Twemproxy, 2, 0)]
    public async Task VectorSetAboveMaxmemoryClients_IsRestored(BackupTopology topology, int shards, int replicas)
    {
        await using var old =
            await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token, TestServers.Redis88);
        await using var desired =
            await BackedUpServers.StartAsync(topology, shards, replicas, Token, TestServers.Redis88);
        await using var pod = new BackupPod(old, Token);
        await old.SendAsync(0, "DEBUG POPULATE 100");
        await old.SendAsync(0, "VADD vectors VALUES 2 1 2 one");
        await old.SendAsync(0, [.. Enumerable.Range(0, 20).Select(AddVector)]);
        await old.SendAsync(0, "PEXPIREAT vectors 4000000000000");
        await pod.BackUpAsync();
        for (var server = 0; server < desired.Declared.Count; server++)
            await desired.SendAsync(server, Limits);
        pod.RestoreInto(desired, s_request);

        Assert.StartsWith("restored 101 keys", await pod.SucceedsAsync(RestoreCommand));

        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
        var sizes = await Task.WhenAll(Enumerable.Range(0, desired.Declared.Count).Select(
            server => desired.SendAsync(server, [RespCommand.Create("VCARD", "vectors")])));
        Assert.Equal(21 * (1 + replicas), sizes.Sum(replies => replies[0].Integer));

        // Long attributes make the set large with few vectors.
        static RespCommand AddVector(int number) => RespCommand.Create(
            "VADD", "vectors", "VALUES", "2", "3", "4", $"v{number}", "SETATTR",
            $"\"{Convert.ToBase64String(Random(700_000))}\"");
    }

    [Fact]
    public async Task KeysAboveEachLimit_AreRefusedByName_AndTheAdviceWorks()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(
            BackupTopology.Standalone, 1, 0, Token, hasTls: true);
        await using var pod = new BackupPod(old, Token);
        await old.SendAsync(0, RespCommand.OfBinary(["HSET", "album", "photo"], Random(15 * Mebibyte)));
        await old.SendAsync(0, RespCommand.OfBinary(["SET", "film"], Random(8 * Mebibyte)));
        await old.SendAsync(0, "MOVE album 3");
        await pod.BackUpAsync();
        await desired.SendAsync(0, Limits);
        await desired.SendAsync(0, "CONFIG SET proto-max-bulk-len 4mb client-query-buffer-limit 4mb");

        pod.RestoreInto(desired, s_request with { MemoryLimit = 40 * Mebibyte });
        await pod.FailsAsync(
            RestoreCommand,
            "RI7070 .* key “album” .*resources.memory.*RI7070 .* “album” .*proto-max-bulk-len to at least 17mb");
        await desired.SendAsync(0, "CONFIG SET proto-max-bulk-len 17mb");
        pod.RestoreInto(desired, s_request);
        await pod.FailsAsync(RestoreCommand, "RI7070 .* “album” .*client-query-buffer-limit to at least 17mb");
        Assert.Equal(["[]"], await SampleData.DigestAsync(desired));
        await desired.SendAsync(0, "CONFIG SET client-query-buffer-limit 17mb");
        await pod.SucceedsAsync(RestoreCommand);

        await desired.SendAsync(0, "CONFIG SET maxmemory 0 maxmemory-clients 0");
        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    [Fact]
    public async Task PayloadThatWouldEvictLiveKeys_IsNotEvenTried()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, RespCommand.OfBinary(["HSET", "album", "photo"], Random(13 * Mebibyte)));
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL SYNC");
        await servers.SendAsync(0, "DEBUG POPULATE 2000 live 10000");
        await servers.UntilAsync(0, info => info.Number("used_memory") < 25 * Mebibyte);
        await servers.SendAsync(0, "CONFIG SET maxmemory 40mb maxmemory-policy allkeys-lru");
        var scope = new RestoreScope { Shards = [0] };
        pod.RestoreInto(servers, s_request with { MaxMemory = 40 * Mebibyte, Policy = "allkeys-lru", Scope = scope });

        await pod.FailsAsync(RestoreCommand, "RI7018 .* key “album” .* would evict .*allowDataLoss.*RI7061");

        Assert.Equal(2000, (await servers.InfoAsync(0)).KeyCount);
    }

    [Fact]
    public async Task KeyThatOnlyFitsIntoTheHeadroom_FailsTheTestLikeTheRestore()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, RespCommand.OfBinary(["HSET", "album", "photo"], Random(8 * Mebibyte)));
        // The allocator rounds the value up to 10 MiB, so this server is full, and the keys may use the headroom.
        await servers.SendAsync(0, "CONFIG SET maxmemory 10mb");
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL SYNC");
        pod.Declared = new() { Backup = RestoreRequest.Latest, MaxMemory = 10 * Mebibyte };

        await pod.FailsAsync(TestCommand, "RI7070 .* “album” .*maxmemory has no room");
        pod.RestoreInto(servers, pod.Declared);
        await pod.FailsAsync(RestoreCommand, "RI7070 .* “album” .*maxmemory has no room");
    }

    [Fact]
    public async Task CompressibleKey_GoesIntoItsOwnDatabase()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, RespCommand.OfBinary(["HSET", "album", "photo"], new byte[3 * Mebibyte]));
        foreach (var line in new[] { "SET stays 1", "SET other 1", "MOVE other 3" })
            await servers.SendAsync(0, line);
        var digest = (await servers.SendAsync(0, "DEBUG DIGEST")).Text;
        await pod.BackUpAsync();
        await servers.SendAsync(0, "DEL album");
        pod.RestoreInto(servers, s_request with { Scope = new() { Shards = [0] } });

        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(digest, (await servers.SendAsync(0, "DEBUG DIGEST")).Text);
    }

    [Fact]
    public async Task ValueLargerThanTheAgentsHeap_IsRestored()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, RespCommand.OfBinary(["RPUSH", "list"], Random(80 * Mebibyte)));
        var digest = (await servers.SendAsync(0, "DEBUG DIGEST")).Text;
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        pod.RestoreInto(servers);
        pod.Environment["DOTNET_GCHeapHardLimit"] = $"{64 * Mebibyte:x}";

        await pod.SucceedsAsync(RestoreCommand);

        Assert.Equal(digest, (await servers.SendAsync(0, "DEBUG DIGEST")).Text);
    }

    private static byte[] Random(int bytes) => RandomNumberGenerator.GetBytes(bytes);
}

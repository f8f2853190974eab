using Redis.Tests.Harness;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>
/// The agent can list the keys in the files of all supported servers. A restore would also succeed if it couldn't, but
/// far more slowly, so other tests wouldn't notice.
/// </summary>
public sealed class SnapshotReaderTests : BackupTest
{
    private const string Valkey = TestServers.Valkey91;

    [PinnedServersTheory]
    [InlineData(TestServers.System, BackupTopology.Standalone, "allkeys-lru")]
    [InlineData(TestServers.Redis62, BackupTopology.Standalone, "allkeys-lfu")]
    [InlineData(TestServers.Redis74, BackupTopology.Standalone, "noeviction")]
    [InlineData(TestServers.Redis86, BackupTopology.Standalone, "noeviction")]
    [InlineData(TestServers.Redis88, BackupTopology.Cluster, "noeviction")]
    [InlineData(Valkey, BackupTopology.Cluster, "noeviction")]
    public async Task EachKey_HasItsTypeAndExpiry_AndAValueThatRestoreAccepts(
        string version, BackupTopology topology, string policy)
    {
        var shards = topology == BackupTopology.Cluster ? 3 : 1;
        await using var servers = await BackedUpServers.StartAsync(topology, shards, 0, Token, version);
        await SampleData.FillAsync(servers, expiresFields: version is not (TestServers.System or TestServers.Redis62));
        string[] lines =
        [
            $"CONFIG SET maxmemory-policy {policy}", "SET -7 a", "SET 300 a", "SET 70000 a",
            $"SET {new string('k', 300)}abcabcabc a", "VADD vectors VALUES 2 1 2 one", "XADD once IDMP me 1 * a b",
            "SAVE",
        ];
        for (var shard = 0; shard < servers.Shards; shard++)
        {
            // A server refuses the commands that it doesn't know, and the keys of other shards.
            await servers.SendAsync(shard, [.. lines.Select(line => RespCommand.Create(line.Split(' ')))]);
            await using var file = File.OpenRead($"{servers[shard].Folder}/dump.rdb");
            var keys = SnapshotReader.ReadKeys(file).ToList();

            Assert.Equal((await servers.InfoAsync(shard)).KeyCount, keys.Count);
            foreach (var key in keys)
            {
                var bytes = new byte[key.Value.PayloadBytes];
                key.Value.ReadPayload(bytes, key.Value.Version);
                ReadOnlyMemory<byte> payload = bytes;
                var replies = await servers.SendAsync(
                    shard,
                    [
                        RespCommand.FromWords("TYPE", key.Name), RespCommand.FromWords("PTTL", key.Name),
                        RespCommand.FromWords("RESTORE", key.Name, 0, payload, "REPLACE"),
                    ]);
                Assert.Equal(
                    (key.Value.Type, key.Expiry > 0, "OK"), (replies[0].Text, replies[1].Integer > 0, replies[2].Text));
            }
        }
    }

    [Fact]
    public async Task FileThatTheAgentCountsDifferently_IsRestoredThroughTheTemporaryServer()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await SampleData.FillAsync(old);
        foreach (var line in new[] { "MOVE list:large 5", "MOVE key:3 15", "SAVE" })
            await old.SendAsync(0, line);
        var saved = await File.ReadAllBytesAsync($"{old[0].Folder}/dump.rdb", Token);
        // Old servers could save a set without members, which a server skips when it loads the file.
        byte[] emptySet = [2, 5, .. "empty"u8, 0];
        byte[] odd = [.. saved[..^9], .. emptySet, 0xFF, .. new byte[8]];
        await File.WriteAllBytesAsync($"{pod.Folder}/odd.rdb", odd, Token);
        pod.RestoreInto(desired, new() { Files = ["odd.rdb"] });

        Assert.StartsWith("restored 620 keys", await pod.SucceedsAsync(RestoreCommand));

        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }
}

using System.Text.RegularExpressions;
using Redis.Tests.Harness;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A full server can be restored into itself. A smaller server needs consent to evict keys.</summary>
public sealed class FullCacheTests : BackupTest
{
    private const long MaxMemory = 12 << 20;
    private const string Valkey = TestServers.Valkey91;

    [PinnedServersTheory]
    [InlineData(TestServers.System, BackupTopology.Standalone, 1, 0, "noeviction")]
    [InlineData(Valkey, BackupTopology.Sentinel, 1, 1, "allkeys-lru")]
    [InlineData(TestServers.Redis86, BackupTopology.Cluster, 3, 0, "volatile-lru")]
    [InlineData(TestServers.System, BackupTopology.Cluster, 3, 0, "allkeys-lfu")]
    [InlineData(TestServers.System, BackupTopology.Twemproxy, 1, 0, "allkeys-random")]
    public async Task FullServers_PassTheTestAndThePreview_AndGetAllKeysBack(
        string version, BackupTopology topology, int shards, int replicas, string policy)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, shards, replicas, Token, version);
        await using var pod = new BackupPod(servers, Token);
        var keys = 0L;
        for (var shard = 0; shard < shards; shard++)
            keys += await FillAsync(servers, shard, policy);
        await pod.BackUpAsync();
        pod.Declared = RequestFor(MaxMemory, policy);

        await pod.PassesAsync();
        for (var shard = 0; shard < shards; shard++)
        {
            await servers.SendAsync(shard, "FLUSHALL SYNC");
            // These servers have no agents.
            await servers.SendAsync(
                shard, $"CONFIG SET maxmemory {RestoreHeadroom.Raise(MaxMemory)} maxmemory-policy {policy}");
        }

        pod.RestoreInto(servers, pod.Declared);
        Assert.Null(Document.Read<RestorePlan>(await pod.SucceedsAsync(PlanCommand)).Value!.Loss);
        await pod.SucceedsAsync(RestoreCommand);

        var masters = await Task.WhenAll(Enumerable.Range(0, shards).Select(servers.InfoAsync));
        Assert.Equal(keys, masters.Sum(master => master.KeyCount));
    }

    [Fact]
    public async Task SmallerCache_IsRefused_UntilTheLossIsAllowed()
    {
        const long Smaller = MaxMemory / 2;
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await FillAsync(servers, 0, "allkeys-lru");
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL SYNC");
        await servers.SendAsync(
            0, $"CONFIG SET maxmemory {RestoreHeadroom.Raise(Smaller)} maxmemory-policy allkeys-lru");
        var request = RequestFor(Smaller, "allkeys-lru");
        pod.RestoreInto(servers, request);

        await pod.FailsAsync(PlanCommand, "RI7018 .* allowDataLoss");
        var code = Regex.Match(pod.Log, "change-[0-9a-f]{8}").Value;
        await pod.FailsAsync(RestoreCommand, $"RI7018 .*{code}");
        Assert.Equal(0, (await servers.InfoAsync(0)).KeyCount);
        pod.RestoreInto(servers, request with { AllowDataLoss = code });

        Assert.StartsWith("about ", Document.Read<RestorePlan>(await pod.SucceedsAsync(PlanCommand)).Value!.Loss);
        Assert.Contains("the servers have evicted", await pod.SucceedsAsync(RestoreCommand));
    }

    [Fact]
    public async Task Agent_RaisesMaxMemory_OnlyWhileARestoreIsUnfinished()
    {
        await using var pod = new LocalPod();
        var declared = pod.Values.Budget.Data;
        await pod.StartAsync(RedisPersistence.None, Token);

        await pod.SendAsync(Token, ServerMarker.Restore.Write("a restore"));
        await UntilMaxMemoryAsync(RestoreHeadroom.Raise(declared));
        Assert.Empty((await pod.CallAsync(new AgentCall.FindDrift(), Token)).Drift!);
        await pod.SendAsync(Token, ServerMarker.Restore.Delete);
        await UntilMaxMemoryAsync(declared);

        // The restore is given up after the agent has restarted.
        await pod.SendAsync(Token, ServerMarker.Restore.Write("a restore"));
        await UntilMaxMemoryAsync(RestoreHeadroom.Raise(declared));
        await pod.StartAgentAsync(Token);
        await pod.CallAsync(new AgentCall.AbandonRestore(), Token);
        await UntilMaxMemoryAsync(declared);

        Task UntilMaxMemoryAsync(long bytes) => pod.UntilAsync(
            async () =>
            {
                var replies = await pod.SendAsync(Token, RespCommand.Create("INFO", "memory"));
                return InfoText.Parse(replies[0].Text).Number("maxmemory") == bytes;
            },
            Token);
    }

    private static RestoreRequest RequestFor(long maxMemory, string policy) => new()
    {
        Backup = RestoreRequest.Latest,
        MaxMemory = maxMemory,
        Policy = policy,
        Config = $"repl-backlog-size {ServerLimits.DefaultBacklog(maxMemory)}",
    };

    /// <summary>Writes until the server is a little above maxmemory, or has evicted keys.</summary>
    /// <returns>The number of its keys.</returns>
    private static async Task<long> FillAsync(BackedUpServers servers, int shard, string policy)
    {
        await servers.SendAsync(shard, $"CONFIG SET repl-backlog-size {ServerLimits.DefaultBacklog(MaxMemory)}");
        await servers.SendAsync(shard, $"CONFIG SET maxmemory {MaxMemory} maxmemory-policy {policy}");
        // In a cluster, the server refuses the keys of other shards.
        for (var batch = 0; true; batch++)
        {
            var replies = await servers.SendAsync(
                shard,
                [.. Enumerable.Range(0, 1000).Select(i => RespCommand.Create("SET", $"{batch}:{i}", new('x', 400)))]);
            var info = await servers.InfoAsync(shard);
            if (replies.Any(reply => reply.ErrorCode == "OOM") || info.Number("evicted_keys") > 0)
                break;
        }

        // The connection of the backup would evict a few more keys between this count and the snapshot.
        await servers.SendAsync(shard, "CONFIG SET maxmemory-policy noeviction");
        return (await servers.InfoAsync(shard)).KeyCount;
    }
}

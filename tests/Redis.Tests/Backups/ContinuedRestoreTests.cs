using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>An interrupted restore continues with the files that are left, unless finished keys may be lost.</summary>
public sealed class ContinuedRestoreTests : BackupTest
{
    private const string Continuing = "continuing with 1 of 3 files";

    /// <summary>With so little memory, the large string is rebuilt with APPEND.</summary>
    private static readonly RestoreRequest s_inPieces = new() { Backup = RestoreRequest.Latest, MaxMemory = 6 << 20 };

    [Theory]
    [InlineData(BackupTopology.Cluster, 3)]
    [InlineData(BackupTopology.Twemproxy, 2)]
    public async Task AfterAKill_FinishedFilesAreNotReadAgain(BackupTopology topology, int shards)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(topology, shards, 0, Token);
        await using var pod = new BackupPod(old, Token);
        var id = await InterruptAsync(pod, old, desired);
        foreach (var finished in new[] { pod.PathOf(id, "shard-1.rdb"), pod.PathOf(id, "shard-2.rdb") })
            await File.WriteAllBytesAsync(finished, new byte[new FileInfo(finished).Length], Token);

        var summary = await pod.SucceedsAsync(RestoreCommand);

        Assert.Contains(Continuing, pod.Log);
        Assert.StartsWith("restored 301 keys", summary);
        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    [Fact]
    public async Task AfterAFailover_TheNewMasterHasTheProgress()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        await using var pod = new BackupPod(old, Token);
        await InterruptAsync(pod, old, desired);
        var offset = (await desired.InfoAsync(0)).Number("master_repl_offset");
        await desired.UntilAsync(1, info => info.Number("master_repl_offset") >= offset);
        await desired.SendAsync(1, "REPLICAOF NO ONE");
        await desired.SendAsync(0, $"REPLICAOF 127.0.0.1 {desired[1].Port}");

        await pod.SucceedsAsync(RestoreCommand);

        Assert.Contains(Continuing, pod.Log);
        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired, 1));
    }

    /// <summary>As many new keys arrive as were lost, so that no count can notice the loss.</summary>
    [Theory]
    [InlineData("FLUSHALL")]
    [InlineData("FLUSHDB")]
    [InlineData("restart")]
    public async Task AfterOneMasterHasLostItsKeys_AllFilesAreCopiedAgain(string fault)
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await InterruptAsync(pod, old, desired);
        if (fault == "restart")
        {
            // This is what a server without persistence has after a restart.
            await desired.SendAsync(1, "FUNCTION FLUSH");
            await desired.SendAsync(1, "FLUSHALL");
        }
        else
        {
            await desired.SendAsync(1, fault);
        }

        await desired.SendAsync(1, "DEBUG POPULATE 400 new");

        await pod.SucceedsAsync(RestoreCommand);

        Assert.DoesNotContain("continuing", pod.Log);
        Assert.Equal(701, (await desired.InfoAsync(0)).KeyCount + (await desired.InfoAsync(1)).KeyCount);
    }

    [Fact]
    public async Task EmptiedWhileItRuns_StartsAgain()
    {
        await using var old = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(old, Token);
        await InterruptAsync(pod, old, desired);
        await AllowAppendAsync(desired, "-");
        var agent = await pod.StartAsync(RestoreCommand);
        await pod.UntilLoggedAsync("APPEND at");

        await desired.SendAsync(0, "FLUSHALL");
        await AllowAppendAsync(desired, "+");
        await agent.WaitForExitAsync(Token);

        Assert.True(agent.ExitCode == 0, pod.Log);
        Assert.Equal(await SampleData.DigestAsync(old), await SampleData.DigestAsync(desired));
    }

    /// <summary>Kills a restore in the first file, which is copied last.</summary>
    /// <returns>The id of the backup.</returns>
    private static async Task<string> InterruptAsync(BackupPod pod, BackedUpServers old, BackedUpServers desired)
    {
        for (var shard = 0; shard < old.Shards; shard++)
        {
            await old.SendAsync(
                shard, [.. Enumerable.Range(0, 300).Select(i => RespCommand.Create("SET", $"key:{i}", $"{i}"))]);
        }

        // The slot of "b" belongs to the first shard.
        await old.SendAsync(0, "SETRANGE b 500000 end");
        var id = await pod.BackUpAsync();
        pod.RestoreInto(desired, s_inPieces);
        await AllowAppendAsync(desired, "-");
        await pod.StartAsync(RestoreCommand);
        await pod.UntilLoggedAsync("APPEND at");
        pod.Kill();
        await AllowAppendAsync(desired, "+");
        return id;
    }

    private static async Task AllowAppendAsync(BackedUpServers servers, string sign)
    {
        for (var shard = 0; shard < servers.Shards; shard++)
            await servers.SendAsync(shard, $"ACL SETUSER {RestoreUser} {sign}append");
    }
}

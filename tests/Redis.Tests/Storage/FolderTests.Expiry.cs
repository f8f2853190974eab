using Redis.Tests.Harness;
using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Storage;

// The first pod's node is cut off from NFS, and its calls only arrive after a second pod has taken the lease.
public sealed partial class FolderTests
{
    private const string FirstPart = "appendonly.aof.1.incr.aof";

    [Fact]
    public async Task SecondPod_FirstServerWritesAndRenamesAfterTheExpiry_LosesNoWrite_AndKeepsTheFlush()
    {
        await StartWithKeyAsync();
        await Pod.UntilAsync(() => Task.FromResult(Directory.Exists($"{Pod.Store}/appendonlydir/current")), Deadline);
        await AskAsync("FLUSHALL");
        await Pod.UntilLoggedAsync("--before-flush brings the keys back", Deadline);
        await using var oldPart = OpenAtEnd($"{Pod.Store}/appendonlydir/{FirstPart}");
        await using var second = await ReplaceOnNfsAsync();
        await second.SendAsync(Deadline, RespCommand.Create("SET", "key", "of the second server"));

        oldPart.Write("*3\r\n$3\r\nSET\r\n$3\r\nold\r\n$1\r\nx\r\n"u8);
        await second.UntilAsync(() => Task.FromResult(!Directory.Exists($"{Pod.Store}/appendonlydir")), Deadline);
        Pod.Seed(["SET|key|of a late rewrite"]);
        await RestartAsync(second);

        Assert.Equal("of the second server", await GetAsync(second));
        var reply = await second.CallAsync(new AgentCall.CheckHealth(), Deadline);
        Assert.False(reply.Health!.SharesFiles);
        Assert.True(Assert.Single(reply.Flushes!).IsKept());
        Assert.Single(Directory.GetDirectories(Pod.Store, "*generation-*"));
        Assert.Contains("appendonly.aof.1.base.rdb", (await DescribeAsync(second)).DataFiles);
    }

    [Fact]
    public async Task SecondPod_HasNoRoomForACopy_ServesWithANewPart_AndTheNextPodCopies()
    {
        await StartWithKeyAsync();
        var filler = $"{Pod.Store}/redisinfra-filler";
        await using (var sparse = File.Create(filler))
            sparse.SetLength(2 * new DriveInfo(Pod.Store).TotalSize);
        await using var oldPart = OpenAtEnd($"{Pod.Store}/appendonlydir/{FirstPart}");
        await using var second = await ReplaceOnNfsAsync();
        await second.SendAsync(Deadline, RespCommand.Create("SET", "key", "of the second server"));

        oldPart.Write("*3\r\n$3\r\nSET\r\n$3\r\nold\r\n$1\r\nx\r\n"u8);
        await second.StartAgentAsync(Deadline);
        await second.UntilAsync(SharesFilesAsync, Deadline);
        File.Delete(filler);
        await RestartAsync(second);

        Assert.Equal("of the second server", await GetAsync(second));
        Assert.False(await SharesFilesAsync());

        async Task<bool> SharesFilesAsync() =>
            (await second.CallAsync(new AgentCall.CheckHealth(), Deadline)).Health!.SharesFiles;
    }

    private static FileStream OpenAtEnd(string path) =>
        new(path, FileMode.Append, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);

    private async Task<LocalPod> ReplaceOnNfsAsync()
    {
        await Pod.KillAsync(Deadline);
        var second = await CreateSecondAsync(s_assignment);
        var mounts = second.PathOf(MountTable.File);
        Directory.CreateDirectory(Path.GetDirectoryName(mounts)!);
        await File.WriteAllTextAsync(mounts, "nfs.example:/export/cache-0 /data nfs4 rw 0 0\n", Deadline);
        await second.UntilReadyAsync(true, Deadline);
        return second;
    }

    private async Task RestartAsync(LocalPod pod)
    {
        await StopAsync(pod);
        Assign(pod, s_assignment);
        await pod.StartAsync(new RedisPersistence(), Deadline);
    }
}

using System.Diagnostics;
using System.Text;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Resp;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>The last backup before a drop of keys stays, and a full target is no dead end.</summary>
public sealed class HoldTests : BackupTest
{
    [Theory]
    [InlineData(BackupTopology.Cluster, 3)]
    [InlineData(BackupTopology.Twemproxy, 3)]
    [InlineData(BackupTopology.Sentinel, 1)]
    [InlineData(BackupTopology.Standalone, 1)]
    public async Task Backup_OneShardWasFlushed_HoldsItsPredecessorUntilItIsReleased(
        BackupTopology topology, int shards)
    {
        var replicas = topology == BackupTopology.Sentinel ? 1 : 0;
        await using var servers = await BackedUpServers.StartAsync(topology, shards, replicas, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };
        await FillAsync(servers, "key", 900);
        var good = await pod.BackUpAsync();
        await servers.SendAsync(shards - 1, "FLUSHALL");

        Assert.Matches($"\nRI7040 .*{good}: shard-{shards - 1} had ", await pod.SucceedsAsync(RunCommand));
        var newest = await pod.BackUpAsync();

        Assert.Equal([good, newest], pod.Ids);
        Assert.Equal(good, pod.Report.Newest);
        await pod.FailsAsync(HoldCommand, $"RI7040 .*{good}");
        await pod.FailsAsync($"{DeleteCommand} {good}", "RI7044 ");
        var own = pod.Settings;
        pod.RestoreInto(servers);
        await pod.FailsAsync(PlanCommand, $"RI7042 .* use {good}");
        pod.Settings = own;
        await pod.SucceedsAsync($"{ReleaseCommand} {good}");
        await pod.SucceedsAsync(HoldCommand);
        Assert.Equal(0, pod.Report.Held);
        Assert.Equal([await pod.BackUpAsync()], pod.Ids);
    }

    [Fact]
    public async Task Backup_DatabaseWasFlushedAndRefilled_IsFoundByNamesThatOnlyTheKeyReveals()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Encrypt("the key");
        await FillAsync(servers, "kept", 5000);
        await InDatabaseAsync("DEBUG POPULATE 1000 secret");
        var good = await pod.BackUpAsync();
        Assert.DoesNotContain(
            "c2VjcmV0", Encoding.ASCII.GetString(File.ReadAllBytes(pod.PathOf(good, $"{KeySample.FileName}.bin"))));
        await InDatabaseAsync("FLUSHDB", "DEBUG POPULATE 2000 other");

        Assert.Contains(
            $"{good}: database 3 of shard-0 had 1,000 keys without a TTL, of which about 100 % are gone.",
            await pod.SucceedsAsync(RunCommand));

        // A release needs the key, and no file that somebody deletes or damages ends the hold.
        var witness = pod.Ids[^1];
        var forged = Document.WriteIndented(new BackupRelease([good]));
        await File.WriteAllTextAsync(pod.PathOf(witness, BackupRelease.FileName), forged, Token);
        await pod.FailsAsync(HoldCommand, $"RI7040 .*{good}");
        await File.WriteAllTextAsync(pod.PathOf(witness, BackupManifest.FileName), "{", Token);
        await pod.FailsAsync(HoldCommand, $"RI7041 .*{witness}");
        Directory.Delete($"{pod.Folder}/{witness}", recursive: true);
        await pod.BackUpAsync();
        Directory.Delete($"{pod.Folder}/{good}", recursive: true);
        await pod.FailsAsync(HoldCommand, $"RI7040 .*{good}.* was deleted");
        await pod.SucceedsAsync(ReleaseCommand);
        await pod.SucceedsAsync(HoldCommand);

        Task InDatabaseAsync(params string[] lines)
        {
            string[] commands = ["SELECT 3", .. lines, "SELECT 0"];
            return servers.SendAsync(0, [.. commands.Select(line => RespCommand.Create(line.Split(' ')))]);
        }
    }

    [Fact]
    public async Task Backup_KeysHaveMovedToMoreShards_OnlyHoldsIfSomeAreGone()
    {
        await using var three = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var five = await BackedUpServers.StartAsync(BackupTopology.Cluster, 5, 0, Token);
        await using var pod = new BackupPod(three, Token);
        foreach (var servers in new[] { three, five })
        {
            await FillAsync(servers, "key", 300);
            await FillAsync(servers, "{b}", 3000);
        }

        await pod.BackUpAsync();
        pod.Settings = pod.Settings with { Servers = five.Declared };
        var good = await pod.BackUpAsync();
        Assert.Equal(0, pod.Report.Held);

        // The keys of the neighbors hide this drop from the counts.
        await three.SendAsync(2, "FLUSHALL");
        await FillAsync(three, "{a}", 3000);
        pod.Settings = pod.Settings with { Servers = three.Declared };
        await pod.BackUpAsync();
        Assert.Equal(good, pod.Report.Newest);
    }

    [Fact]
    public async Task Backup_KeysWithATtlOrEvictableKeysWereReplaced_HoldsNothing()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 2, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET session 1 EX 1000");
        await servers.SendAsync(1, "CONFIG SET maxmemory-policy allkeys-lru");
        await servers.SendAsync(1, "DEBUG POPULATE 1000 old");
        await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        await servers.SendAsync(1, "FLUSHALL");
        await servers.SendAsync(1, "DEBUG POPULATE 900 new");

        await pod.BackUpAsync();

        Assert.Equal(0, pod.Report.Held);
    }

    [Fact]
    public async Task Backup_RestoreNeedsAnOlderBackup_KeepsItUntilTheRestoreEnds()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };
        var needed = await pod.BackUpAsync();
        pod.MountFile(RestoreSecret.BackupPath, needed);

        Assert.Equal([needed, await pod.BackUpAsync()], pod.Ids);
        await pod.FailsAsync($"{DeleteCommand} {needed}", "RI7044 .* restore");
        pod.MountFile(RestoreSecret.BackupPath, "");
        Assert.Equal([await pod.BackUpAsync()], pod.Ids);
    }

    [Fact]
    public async Task Delete_UnreadableOrProtectedBackup_OnlyNeedsForceForTheProtectedOne()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET a 1");
        var damaged = await pod.BackUpAsync();
        var newest = await pod.BackUpAsync();
        await File.WriteAllTextAsync(pod.PathOf(damaged, BackupManifest.FileName), "{", Token);
        Assert.Matches($"\nRI7046 .*{newest}, with 1 key", await pod.SucceedsAsync(CheckCommand));

        await pod.FailsAsync($"{DeleteCommand} ..", "RI7004 ");
        await pod.SucceedsAsync($"{DeleteCommand} {damaged}");
        await pod.FailsAsync($"{DeleteCommand} {newest}", "RI7044 .* newest");
        Assert.Contains("although", await pod.SucceedsAsync($"{DeleteCommand} {newest} {Force}"));

        Assert.Empty(Directory.GetFileSystemEntries(pod.Folder));
    }

    [Fact]
    public async Task Delete_DamagedHeldBackup_KeepsTheHoldAndTheGoodBackupBeforeIt()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET a 1");
        var good = await pod.BackUpAsync();
        var held = await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        await pod.BackUpAsync();
        await File.WriteAllTextAsync(pod.PathOf(held, BackupManifest.FileName), "{", Token);

        var result = await pod.SucceedsAsync($"{DeleteCommand} {held} {Force}");

        Assert.Matches($"\nRI7040 .* was deleted, so {good} is kept.*release --backup {held}", result);
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };
        Assert.Equal([good, await pod.BackUpAsync()], pod.Ids);
        Assert.Equal($"released {held}", await pod.SucceedsAsync($"{ReleaseCommand} {held}"));
    }

    [Theory]
    [InlineData("damaged")]
    [InlineData("deleted")]
    [InlineData("replaced")]
    [InlineData("forbidden")]
    public async Task Backup_SampleCannotBeReadOrLookedUp_GoesOnAndHoldsItsPredecessor(string fault)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Encrypt("the key");
        await servers.SendAsync(0, "SET a 1");
        var older = fault == "replaced" ? await pod.BackUpAsync() : null;
        await servers.SendAsync(0, "SET b 1");
        var first = await pod.BackUpAsync();
        var sample = pod.PathOf(first, $"{KeySample.FileName}.bin");
        var bytes = await File.ReadAllBytesAsync(sample, Token);
        bytes[^1] ^= 1;
        if (fault == "damaged")
            await File.WriteAllBytesAsync(sample, bytes, Token);
        else if (fault == "deleted")
            File.Delete(sample);
        else if (older is not null)
            File.Copy(pod.PathOf(older, $"{KeySample.FileName}.bin"), sample, overwrite: true);
        else
            await servers.SendAsync(0, $"ACL SETUSER {User} -pttl");

        var result = await pod.SucceedsAsync(RunCommand);

        Assert.Matches($"RI7040 .*may have disappeared after backup {first}: .*couldn't be looked up", result);
        Assert.Equal(fault == "forbidden", result.Contains("no names of keys were sampled", StringComparison.Ordinal));
        await pod.BackUpAsync();
        Assert.Equal(1, pod.Report.Held);
    }

    [MountFact]
    public async Task Release_TargetIsFull_FirstDeletesWhatNoRuleKeeps()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        Directory.CreateDirectory(pod.Folder);
        await RunAsync("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", pod.Folder);
        try
        {
            await servers.SendAsync(0, "SET a 1");
            await pod.BackUpAsync();
            var held = await pod.BackUpAsync();
            await servers.SendAsync(0, "FLUSHALL");
            await pod.BackUpAsync();
            await using (var other = new FileStream($"{pod.Folder}/other", FileMode.Create, FileAccess.Write))
                other.Write(new byte[new DriveInfo(pod.Folder).AvailableFreeSpace]);
            pod.Settings = pod.Settings with { Keep = new(Last: 1) };

            Assert.Equal($"released {held}", await pod.SucceedsAsync(ReleaseCommand));
        }
        finally
        {
            await RunAsync("umount", "--lazy", pod.Folder);
        }
    }

    [MountFact]
    public async Task Backup_TargetIsFull_LeavesNoFolder_AndFirstDeletesWhatNoRuleKeeps()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "CONFIG SET rdbcompression no");
        await servers.SendAsync(0, "DEBUG POPULATE 1 key 280000");
        Directory.CreateDirectory(pod.Folder);
        await RunAsync("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", pod.Folder);
        try
        {
            string[] stored = [await pod.BackUpAsync(), await pod.BackUpAsync(), await pod.BackUpAsync()];
            await pod.FailsAsync(RunCommand, "RI7002 .*RI7045 .* 3 backups", LogLine.Unreachable);
            Assert.Equal(stored.Order(), Directory.GetDirectories(pod.Folder).Select(Path.GetFileName).Order());

            pod.Settings = pod.Settings with { Keep = new(Last: 2) };
            var newest = await pod.BackUpAsync();
            Assert.Equal([stored[2], newest], pod.Ids);

            // Not even the file of the check fits now.
            await using (var other = new FileStream($"{pod.Folder}/other", FileMode.Create, FileAccess.Write))
                other.Write(new byte[new DriveInfo(pod.Folder).AvailableFreeSpace]);
            pod.Settings = pod.Settings with { Keep = new(Last: 1) };
            await pod.SucceedsAsync(CheckCommand);
            Assert.Equal([newest], pod.Ids);

            await File.WriteAllBytesAsync(
                $"{pod.Folder}/more", new byte[new DriveInfo(pod.Folder).AvailableFreeSpace], Token);
            await servers.SendAsync(0, "FLUSHALL");
            await pod.FailsAsync(RunCommand, $"RI7002 .*RI7045 .* 1 held .*RI7040 .*{newest}", LogLine.Unreachable);
            Assert.Equal([newest], pod.Ids);
        }
        finally
        {
            await RunAsync("umount", "--lazy", pod.Folder);
        }
    }

    /// <summary>Sends each key to every shard. In a cluster, only its owner accepts it.</summary>
    private static async Task FillAsync(BackedUpServers servers, string prefix, int count)
    {
        List<RespCommand> commands =
            [.. Enumerable.Range(0, count).Select(number => RespCommand.Create("SET", $"{prefix}:{number}", "1"))];
        for (var shard = 0; shard < servers.Shards; shard++)
            await servers.SendAsync(shard, commands);
    }

    private static async Task RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }
}

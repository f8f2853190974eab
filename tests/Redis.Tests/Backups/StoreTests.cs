using System.Diagnostics;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Backups.Jobs;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>A stored backup is whole, and a test restore finds one that isn't any more.</summary>
public sealed class StoreTests : BackupTest
{
    [Theory]
    [Trait("Category", "Default")]
    [InlineData("yes", true)]
    [InlineData("no", false)]
    public async Task Backup_DescribesItsFiles_WhichTheServersOwnToolReads(string diskless, bool hasTls)
    {
        await using var servers = await BackedUpServers.StartAsync(
            BackupTopology.Standalone, 1, 0, Token, hasTls: hasTls);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, $"CONFIG SET repl-diskless-sync {diskless}");
        await pod.FailsAsync(TestCommand, "RI7004 .* there is no such backup");
        await pod.PassesAsync(await pod.BackUpAsync());
        await servers.SendAsync(0, "DEBUG POPULATE 50000");
        await servers.SendAsync(0, "MOVE key:1 3");

        var id = await pod.BackUpAsync();
        await pod.PassesAsync();

        var file = pod.ManifestOf(id).Files.Single();
        Assert.Equal((50000, new FileInfo(pod.PathOf(id, file.Name)).Length), (file.Keys, file.Bytes));
        Assert.Equal([0, 3], file.Databases);
        Assert.Matches(@"^redis \d+\.\d+\.\d+ REDIS\d{4}$", $"{file.Server} {file.Signature}");
        Assert.StartsWith("50,000 keys in ", pod.TestOf(id).Summary);
        using var check = Process.Start(
            new ProcessStartInfo("redis-check-rdb", [pod.PathOf(id, file.Name)]) { RedirectStandardOutput = true })!;
        Assert.Contains("50000 keys read", await check.StandardOutput.ReadToEndAsync(Token));
    }

    [Fact]
    public async Task Jobs_SnapshotsExceedTheScratchSpace_StopByThemselves()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "CONFIG SET rdbcompression no");
        await servers.SendAsync(0, "SETRANGE {b}large 5000000 x");
        pod.Settings = pod.Settings with { Size = new JobLimits().ForBackup(memory: 6 << 20) };
        var id = await pod.BackUpAsync();

        pod.Settings = pod.Settings with { Size = new JobLimits().ForBackup(memory: 2 << 20) };
        await pod.FailsAsync(RunCommand, "RI7082 .*backups.scratchSize");
        Assert.Equal([id], pod.Ids);
        await servers.SendAsync(0, "FLUSHALL");
        pod.RestoreInto(servers);
        await pod.FailsAsync(RestoreCommand, "RI7082 .*restore.scratchSize");
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis86)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task Test_KeysAndFieldsHaveExpiredSinceTheBackup_Passes(string version)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Cluster, 3, 1, Token, version);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET {b}key value EX 8");
        await servers.SendAsync(0, "HSETEX {b}hash EX 8 FIELDS 1 field value");

        var id = await pod.BackUpAsync();
        await servers.UntilAsync(0, info => info.KeyCount == 0);

        await pod.PassesAsync();
        Assert.StartsWith("2 keys in ", pod.TestOf(id).Summary);
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(BackupTopology.Standalone)]
    [InlineData(BackupTopology.Sentinel)]
    [InlineData(BackupTopology.Cluster)]
    public Task Test_RecordsAFlippedByte_InOtherTopologies(BackupTopology topology) =>
        Test_RecordsAFlippedByte_ButNotAFailedDownload(topology, "a key");

    [Theory]
    [InlineData(BackupTopology.Twemproxy, null)]
    [InlineData(BackupTopology.Twemproxy, "a key\n")]
    public async Task Test_RecordsAFlippedByte_ButNotAFailedDownload(BackupTopology topology, string? key)
    {
        await using var servers = await BackedUpServers.StartAsync(topology, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendToOwnerAsync("SET card 4111-1111");
        var file = $"shard-{servers.ShardOf("card")}.rdb";
        var (name, reason) = key is null ? (file, "wrong checksum") : ($"{file}.bin", "changed since it was encrypted");
        if (key is not null)
            pod.Encrypt(key);
        var id = await pod.BackUpAsync();
        await pod.PassesAsync();
        var bytes = await File.ReadAllBytesAsync(pod.PathOf(id, name), Token);
        Assert.Equal(key is null, Encoding.ASCII.GetString(bytes).Contains("4111-1111"));

        var passed = pod.TestOf(id);
        if (key is not null)
        {
            pod.Encrypt("a wrong key");
            await pod.FailsAsync($"{TestCommand} {id}", "RI7003 ");
            pod.Encrypt(key);
        }

        File.Delete(pod.PathOf(id, name));
        await pod.FailsAsync(TestCommand, $"RI7002 .*{file}.*not found.*RI7077 ");
        Assert.Equal(passed, pod.TestOf(id));

        bytes[^12] ^= 1;
        await File.WriteAllBytesAsync(pod.PathOf(id, name), bytes, Token);
        await pod.FailsAsync(TestCommand, $"RI7017 .*{file}: .*{reason}.*RI7005 ");
        Assert.False(pod.TestOf(id).HasPassed);
    }

    [Fact]
    public async Task Test_KeysOfAModule_NeedItDeclared()
    {
        const string Module = "/usr/lib/redis/modules/redisearch.so";
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, $"MODULE LOAD {Module}");
        await servers.SendAsync(0, "FT.CREATE books SCHEMA title TEXT");
        var id = await pod.BackUpAsync();

        await pod.FailsAsync(TestCommand, "RI7023 .* needs a module .*RI7077 ");
        Assert.False(File.Exists(pod.PathOf(id, RestoreTest.FileName)));
        pod.Modules = ["--loadmodule", Module];
        await pod.PassesAsync();
    }

    [Fact]
    public async Task Key_IsWrongOrEmpty_FailsWithoutShowingIt()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        pod.Encrypt("\n");
        await pod.FailsAsync(RunCommand, "RI7003 ");
        Assert.Empty(Directory.GetFileSystemEntries(pod.Folder));
        pod.Encrypt("the-first-key\n");
        await pod.BackUpAsync();

        pod.Encrypt("the-second-key");
        await pod.FailsAsync(TestCommand, "RI7004 .* 1 backup taken with the key with the fingerprint");

        Assert.DoesNotContain("second-key", pod.Log);
        await pod.FailsAsync(CheckCommand, "RI7050 .* The newest backup");
        pod.Encrypt("the-first-key");
        Assert.True(await pod.RunAsync(CheckCommand) == 0, pod.Log);
        Assert.Single(Directory.GetFileSystemEntries(pod.Folder));
        await pod.PassesAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Backup_DeletesOldOnes_ButNotTheTestedOneNorWhatIsNotItsOwn(bool isInS3)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await using var s3 = isInS3 ? await pod.UseS3Async() : null;
        var own = pod.Settings with { Keep = new(Last: 1) };
        pod.Settings = own with { Deployment = "shop/other" };
        var others = await pod.BackUpAsync();
        pod.Settings = own;
        var tested = await pod.BackUpAsync();
        await pod.PassesAsync();
        await pod.BackUpAsync();
        string[] stay = ["notes/a.txt", "20200101T000000Z-aaaaaa/manifest.json", "29990101T000000Z-aaaaaa/a.rdb"];
        var folder = Path.GetFullPath(pod.PathOf(tested, ".."));
        foreach (var file in stay.Append("20200101T000000Z-bbbbbb/a.rdb").Select(file => $"{folder}/{file}"))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            await File.WriteAllTextAsync(file, "{}", Token);
        }

        var newest = await pod.BackUpAsync();

        Assert.Equal(
            stay.Select(file => file.Split('/')[0]).Concat([others, tested, newest]).Order(),
            Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetFileName(Path.GetDirectoryName(file))).Distinct().Order());
        await pod.PassesAsync(newest);
    }

    [Fact]
    public async Task Key_PlainOrForgedBackups_AreRefused_AndDisplaceNoSignedOne()
    {
        const string Forged = "29990101T000000Z-aaaaaa";
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await servers.SendAsync(0, "SET planted 1");
        var plain = await pod.BackUpAsync();
        await servers.SendAsync(0, "FLUSHALL");
        pod.Encrypt("the key");
        var fingerprint = new BackupSigner("the key").Fingerprint;
        pod.Settings = pod.Settings with { Keep = new(Last: 2), RequiredFingerprint = fingerprint };
        var signed = await pod.BackUpAsync();
        await pod.FailsAsync(HoldCommand, $"RI7040 .*{plain}");
        await pod.SucceedsAsync(ReleaseCommand);
        var folder = Directory.CreateDirectory($"{pod.Folder}/{Forged}").FullName;
        var manifest = pod.ManifestOf(plain) with { Time = StoredBackup.TimeOf(Forged)!.Value };
        await File.WriteAllTextAsync($"{folder}/manifest.json", Document.WriteIndented(manifest), Token);
        File.Copy(pod.PathOf(plain, "shard-0.rdb"), $"{folder}/shard-0.rdb");

        await pod.BackUpAsync();
        await pod.SucceedsAsync(CheckCommand);
        await pod.FailsAsync(TestCommand, $"RI7008 .*{Forged}");
        await pod.FailsAsync($"{SendCommand} digest {plain}", $"RI7008 .*{plain}");
        var rows = Document.Read<BackupList>(await pod.SucceedsAsync(ListCommand)).Value!.Backups;
        Assert.Equal(
            [SignatureFault.Missing, null, null, SignatureFault.Missing], rows.Select(row => row.SignatureFault));
        pod.RestoreInto(servers);
        await pod.FailsAsync(PlanCommand, $"RI7008 .*{Forged}.*{signed}");
        pod.RestoreInto(servers, new() { Backup = plain });
        await pod.FailsAsync(RestoreCommand, "RI7008 ");
        pod.RestoreInto(servers, new() { Files = [$"{plain}/shard-0.rdb"] });
        await pod.FailsAsync(RestoreCommand, "RI7008 ");
        Assert.Equal(0, (await servers.InfoAsync(0)).KeyCount);

        // The documented way to a backup from before the key.
        pod.RestoreInto(servers, new() { Backup = plain });
        pod.Settings = pod.Settings with { IsEncrypted = false };
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(1, (await servers.InfoAsync(0)).KeyCount);
    }

    [Theory]
    [InlineData("RCLONE_CONFIG_TARGET_SECRET_ACCESS_KEY", "a-wrong-secret", "403")]
    [InlineData("", "target:another-bucket/orders", "NoSuchBucket")]
    public async Task Backup_TargetIsWrong_SaysWhy(string variable, string value, string reason)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        await using var s3 = await pod.UseS3Async();
        if (variable == "")
            pod.Settings = pod.Settings with { Target = value };
        else
            pod.Environment[variable] = value;

        await pod.FailsAsync(CheckCommand, "RI7002 ", LogLine.Unreachable);
        await pod.FailsAsync(RunCommand, $"RI7002 .*{reason}", LogLine.Unreachable);

        Assert.DoesNotContain("a-wrong-secret", pod.Log);
    }

    [Fact]
    public Task Backup_KilledWhileItStoresOrDeletes_LeavesNoBackupThatFails() => KillBackupsAsync(times: 4);

    [Fact]
    [Trait("Category", "Soak")]
    public Task Backup_KilledTwentyTimes_LeavesNoBackupThatFails() => KillBackupsAsync(times: 20);

    private async Task KillBackupsAsync(int times)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Twemproxy, 3, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        // The size of the files matters here, and few keys are tested sooner.
        await servers.SendToMastersAsync("CONFIG SET rdbcompression no");
        await servers.SendToMastersAsync("DEBUG POPULATE 500 key 3000");
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };
        await pod.BackUpAsync();

        for (var kill = 0; kill < times; kill++)
        {
            await pod.StartAsync(RunCommand);
            await pod.UntilLoggedAsync(kill % 2 == 0 ? "\"store\"" : "\"delete\"");
            await Task.Delay(Random.Shared.Next(kill % 2 == 0 ? 200 : 10), Token);
            pod.Kill();

            Assert.NotEmpty(pod.Ids);
            foreach (var id in pod.Ids)
            {
                await pod.PassesAsync(id);
                File.Delete(pod.PathOf(id, RestoreTest.FileName));
            }
        }
    }
}

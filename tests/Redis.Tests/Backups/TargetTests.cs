using System.Runtime.Versioning;
using Redis.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using static RedisInfra.Contract.Backups.BackupLayout;

namespace Redis.Tests.Backups;

/// <summary>Nothing else in the target, and no CA of its own, stands between a good backup and its restore.</summary>
[SupportedOSPlatform("linux")]
public sealed class TargetTests : BackupTest
{
    private const UnixFileMode Usual = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly DateTimeOffset s_longAgo = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(null)]
    [InlineData("a key")]
    public async Task OldBackupsAreUnreadable_TheyAreMarkedAndKept_AndAllElseGoesOn(string? key)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token) { ObeysPermissions = true };
        if (key is not null)
            pod.Encrypt(key);
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };
        await servers.SendAsync(0, "SET a 1");
        var expired = await pod.BackUpAsync();
        var text = await File.ReadAllTextAsync(pod.PathOf(expired, BackupManifest.FileName), Token);
        var odd = Enumerable.Range(0, 6).Select(day => Plant(pod.Folder, s_longAgo.AddDays(day), text)).ToList();
        string ManifestOf(int index) => $"{pod.Folder}/{odd[index]}/{BackupManifest.FileName}";
        File.SetUnixFileMode(ManifestOf(0), UnixFileMode.None);
        File.SetUnixFileMode($"{pod.Folder}/{odd[1]}", UnixFileMode.None);
        File.Delete(ManifestOf(2));
        Directory.CreateDirectory(ManifestOf(2));
        using (var huge = File.OpenWrite(ManifestOf(3)))
            huge.SetLength(1L << 30);
        await File.WriteAllTextAsync(ManifestOf(4), "", Token);
        await File.WriteAllTextAsync(ManifestOf(5), """{"format":2}""", Token);

        try
        {
            Assert.Contains("RI7093", await pod.SucceedsAsync(RunCommand));
            await pod.PassesAsync();
            await pod.SucceedsAsync(CheckCommand);
            var rows = await ListAsync(pod);
            Assert.Equal([.. odd, rows[^1].Id], rows.Select(row => row.Id));
            Assert.NotEqual(expired, rows[^1].Id);
            string[] reasons = ["permission denied", "permission denied", "directory", "larger than 4"];
            Assert.All(reasons.Zip(rows), pair => Assert.Contains(pair.First, pair.Second.Unreadable));
            Assert.Equal([rows[^1]], rows.Where(row => row.Unreadable is null));
            await pod.SucceedsAsync($"{DeleteCommand} {odd[2]} {Force}");
            Assert.False(Directory.Exists($"{pod.Folder}/{odd[2]}"));

            await servers.SendAsync(0, "FLUSHALL");
            pod.RestoreInto(servers, new() { Backup = odd[1] });
            await pod.FailsAsync(PlanCommand, $"RI7004 .*permission denied.*{rows[^1].Id}");
            pod.RestoreInto(servers);
            await pod.SucceedsAsync(PlanCommand);

            // A named backup doesn't even need a list of the others.
            File.SetUnixFileMode(pod.Folder, UnixFileMode.UserExecute);
            pod.RestoreInto(servers, new() { Backup = rows[^1].Id });
            await pod.SucceedsAsync(RestoreCommand);
            Assert.Equal(1, (await servers.InfoAsync(0)).KeyCount);
            File.SetUnixFileMode(pod.Folder, UnixFileMode.None);
            await pod.FailsAsync(ListCommand, "RI7002 .*permission denied", LogLine.Unreachable);
        }
        finally
        {
            File.SetUnixFileMode(pod.Folder, Usual);
            File.SetUnixFileMode($"{pod.Folder}/{odd[1]}", Usual);
        }
    }

    [Fact]
    public async Task OldestBackupCannotBeDeleted_TheOthersAre_AndTheResultSaysSo()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token) { ObeysPermissions = true };
        var stuck = await pod.BackUpAsync();
        var expired = await pod.BackUpAsync();
        File.SetUnixFileMode($"{pod.Folder}/{stuck}", Usual & ~UnixFileMode.UserWrite);
        pod.Settings = pod.Settings with { Keep = new(Last: 1) };

        var result = await pod.SucceedsAsync(RunCommand);

        File.SetUnixFileMode($"{pod.Folder}/{stuck}", Usual);
        Assert.Matches($"RI7092 .* 1 expired backup.*{stuck}.*permission denied", result);
        Assert.DoesNotContain(expired, pod.Ids);
        Assert.DoesNotContain("RI7092", await pod.SucceedsAsync(RunCommand));
    }

    [Fact]
    [Trait("Category", "Soak")]
    public Task ThousandBackups_OnAVolume_AreListed() =>
        ThousandBackups_AreListed_AndTheLatestIsRestored(isInS3: false);

    [Theory]
    [InlineData(true)]
    public async Task ThousandBackups_AreListed_AndTheLatestIsRestored(bool isInS3)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        var folder = $"{pod.Folder}/bucket/orders";
        pod.Settings = pod.Settings with { Target = folder };
        var newest = await pod.BackUpAsync();
        var manifest = pod.ManifestOf(newest);
        foreach (var time in Enumerable.Range(1, 999).Select(hour => s_longAgo.AddHours(hour)))
            Plant(folder, time, Document.Write(manifest with { Time = time, Sequence = time.ToUnixTimeSeconds() }));
        // Without its cache, this S3 server reads the names of all folders for each request.
        await using var s3 = isInS3 ? await pod.UseS3Async("--dir-cache-time", "1h") : null;

        var rows = await ListAsync(pod);
        pod.RestoreInto(servers);

        Assert.Equal((1000, newest), (rows.Count(row => row.Unreadable is null), rows[^1].Id));
        Assert.Contains(newest, await pod.SucceedsAsync(RestoreCommand));
    }

    [Fact]
    public async Task S3ServerHasItsOwnCa_WithoutItTheSettingIsNamed_WithItAllCommandsWork()
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, 1, 0, Token);
        await using var pod = new BackupPod(servers, Token);
        TestCertificates.Make(pod.Folder);
        await using var s3 = await pod.UseS3Async("--cert", $"{pod.Folder}/cert.pem", "--key", $"{pod.Folder}/key.pem");
        pod.Encrypt("a key");
        await servers.SendAsync(0, "SET a 1");
        foreach (var command in new[] { CheckCommand, RunCommand, ListCommand, $"{SendCommand} digest" })
            await pod.FailsAsync(command, "RI7090 .* backups.to.s3.caSecretName", LogLine.Unreachable);

        pod.Environment["SSL_CERT_FILE"] = $"{pod.Folder}/ca.pem";
        await pod.SucceedsAsync(CheckCommand);
        await pod.PassesAsync(await pod.BackUpAsync());
        Assert.Single(await ListAsync(pod));
        await servers.SendAsync(0, "FLUSHALL");
        pod.RestoreInto(servers);
        await pod.SucceedsAsync(RestoreCommand);
        Assert.Equal(1, (await servers.InfoAsync(0)).KeyCount);

        const string Endpoint = "RCLONE_CONFIG_TARGET_ENDPOINT";
        pod.Environment[Endpoint] = pod.Environment[Endpoint].Replace("127.0.0.1", "localhost");
        await pod.FailsAsync(PlanCommand, "RI7090 .* restore.from.s3.endpoint", LogLine.Unreachable);
    }

    private static async Task<IReadOnlyList<BackupRow>> ListAsync(BackupPod pod) =>
        Document.Read<BackupList>(await pod.SucceedsAsync(ListCommand)).Value!.Backups;

    /// <returns>The id of a new folder that has this manifest.</returns>
    private static string Plant(string folder, DateTimeOffset time, string manifest)
    {
        var id = StoredBackup.NewId(time, Guid.NewGuid());
        Directory.CreateDirectory($"{folder}/{id}");
        File.WriteAllText($"{folder}/{id}/{BackupManifest.FileName}", manifest);
        return id;
    }
}

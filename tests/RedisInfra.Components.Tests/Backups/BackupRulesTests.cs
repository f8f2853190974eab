using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Backups;

public sealed class BackupRulesTests
{
    [Fact]
    public async Task Check_EverythingWrong_FindsAllAtOnce()
    {
        var found = await RedisStandaloneRules.Check(new string('a', 45), new()
        {
            Server = { Config = { ["Repl-Diskless-Sync-Delay"] = "5" } },
            Backups = new()
            {
                To = new RedisBackupTarget.S3 { Bucket = "s3://backups", Folder = "../other", Endpoint = "s3.example" },
                Schedule = "hourly",
                KeepLast = 0,
                Timeout = TimeSpan.FromDays(1),
                ScratchStorageClass = "fast",
                ScratchLimit = "100Mi",
                Image = "rclone",
            },
        }).AllAsync();

        Assert.Equal(
            [
                "RI2003 Backups", "RI2003 Backups.Image", "RI2003 Backups.KeepLast", "RI2003 Backups.Schedule",
                "RI2003 Backups.ScratchLimit", "RI2003 Backups.Timeout", "RI2003 Backups.To.Bucket",
                "RI2003 Backups.To.Endpoint", "RI2003 Backups.To.Folder", "RI2015 Server.Config",
                "RI2020 Backups.ScratchStorageClass",
            ],
            found.Places().Order());
    }

    [Fact]
    public async Task Check_CaForAnEndpointWithoutTls_IsRefused()
    {
        var target =
            new RedisBackupTarget.S3 { Bucket = "backups", Endpoint = "http://s3.example", CaSecretName = "ca" };

        var found = await RedisStandaloneRules.Check("cache", new() { Backups = new() { To = target } })
            .AllAsync();

        Assert.Equal(["RI2020 Backups.To.CaSecretName"], found.Places());
    }

    [Theory]
    [InlineData("3f9a-1c07-55be-d210", "backup-key", "")]
    [InlineData("none", null, "")]
    [InlineData("none", "backup-key", "RI2020")]
    [InlineData("3f9a-1c07-55be-d210", null, "RI2020")]
    [InlineData("the-key-itself", "backup-key", "RI2003")]
    public async Task KeyFingerprint_MustMatchWhetherThereIsAKey(string fingerprint, string? secret, string code)
    {
        var backups = ArgsTests.Usual();
        backups.KeyFingerprint = fingerprint;
        if (secret is not null)
            backups.EncryptionSecretName = secret;

        var found = await RedisStandaloneRules.Check("cache", new() { Backups = backups }).AllAsync();

        Assert.Equal(code, string.Concat(found.Select(finding => finding.Code)));
        Assert.DoesNotContain("the-key-itself", string.Concat(found));
    }

    [Theory]
    [InlineData("*/5 * * * *", 5)]
    [InlineData("@hourly", 60)]
    [InlineData("0 9-17 * * mon-fri", 64 * 60)]
    [InlineData("0 0 1 * *", 31 * 24 * 60)]
    [InlineData("0 0 30 2 *", null)]
    [InlineData("0 0 L * *", null)]
    [InlineData("0 0 * * 7", null)]
    [InlineData("0 24 * * *", null)]
    [InlineData("0 0 0 * * *", null)]
    public void Schedule_IsOverdueAfterTwiceItsLongestPause_OrIsRefused(string schedule, int? minutes) =>
        Assert.Equal(2 * 60L * minutes, CronSchedule.IsValid(schedule) ? CronSchedule.OverdueSeconds(schedule) : null);

    [Theory]
    [InlineData("0 * * * *", "10 * * * *")]
    [InlineData("55 3 * * sun", "5 * * * *")]
    [InlineData("@daily", "10 * * * *")]
    public void HourlyAfter_AnySchedule_RunsTenMinutesLater(string schedule, string expected) =>
        Assert.Equal(expected, CronSchedule.HourlyAfter(schedule));

    [Fact]
    public void KeysDropped_WhileTheCheckRuns_DoesNotCountItAsFailed() => Assert.Matches(
        @"last_schedule_time.* unless max\(kube_cronjob_status_active.*-hold""}\) > 0\)$",
        BackupAlerts.Create(["cache-backup"], ArgsTests.Usual()).Alerts("prod")
            .Single(rule => rule.Name == "RedisKeysDropped").Expression);
}

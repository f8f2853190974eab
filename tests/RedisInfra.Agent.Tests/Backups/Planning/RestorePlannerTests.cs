using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestorePlannerTests
{
    private static readonly StoredBackup s_old = Backup(1, keys: 1000), s_new = Backup(2, keys: 900);

    [Fact]
    public void Latest_IsTheNewestWithAManifest() =>
        Assert.Same(s_new, Planner().Choose([s_new, s_old, Backup(3, 1) with { Manifest = null }]));

    [Fact]
    public void Latest_NeverPassesOverADoubtfulBackup_ButAnIdDoes()
    {
        (StoredBackup Newest, string Why)[] cases =
        [
            (s_new with { Manifest = null, IsUnreadable = true }, "is unreadable"),
            (s_new with { Test = new(default, false, "torn") }, "has failed"),
            (s_new with { IsUnreadable = true }, "may have failed its test"),
            (s_new with { Manifest = null, IsUnreadable = true, SignatureFault = SignatureFault.Missing }, "signed"),
            (s_new with { Manifest = s_new.Manifest! with { Deployment = "test/orders" } }, "test/orders (newest"),
        ];
        foreach (var (newest, why) in cases)
        {
            var refusal = Assert.Throws<DiagnosticException>(() => Planner().Choose([s_old, newest])).Diagnostics[0];
            Assert.Contains(why, refusal.Text);
            Assert.Contains(s_old.Id, refusal.Remedy);
            Assert.Same(s_old, Planner(s_old.Id).Choose([s_old, newest]));
        }
    }

    [Fact]
    public void Latest_TakenAfterFlushAll_WarnsOfTheOlderOneWithKeys()
    {
        var empty = Backup(3, keys: 2);

        Assert.Empty(Planner().Plan(s_new, [s_old, s_new], []).Warnings);
        Assert.Equal(
            [$"Backup {s_new.Id} is older, but has 900 keys."],
            Planner().Plan(empty, [s_old, s_new, empty], []).Warnings);
    }

    [Fact]
    public void Plan_TheManifestNamesAnotherImage_WarnsWithoutPassingItOn()
    {
        var backup = s_new with { Manifest = s_new.Manifest! with { Image = "evil.example/redis:8" } };

        var plan = Planner().Plan(backup, [backup], []);

        Assert.Contains("restore.serverImage", Assert.Single(plan.Warnings));
        Assert.DoesNotContain("evil", Document.Write(plan));
    }

    [Fact]
    public void Check_ReportsAllThatDoesNotFit()
    {
        BackupFile[] files = [new("a", 1, "", 1) { Databases = [0, 1], ExpiringHashes = 1 }];

        Assert.Collection(
            Planner().Check(files, false),
            fault => Assert.Matches("^RI7018 .* database 1", $"{fault}"),
            fault => Assert.Matches("^RI7018 .* hash fields", $"{fault}"));
        Assert.Empty(Planner().Check([files[0] with { Databases = [0] }], true));
    }

    [Theory]
    [InlineData(1, 1_000, 1 << 20)]
    [InlineData(1, 200_000_000, 10 * 1L << 30)]
    [InlineData(3, 100_000_000, 20L << 30)]
    [InlineData(108, 2_000_000, 256L << 20)]
    [InlineData(108, 100_000_000, 20L << 30)]
    public void Plan_AnySize_GetsAJobWithTimeAndRoom(int shards, long keys, long bytes)
    {
        var file = new BackupFile("shard.rdb", bytes, "", keys) { UsedMemory = bytes, DataMemory = bytes };
        var manifest = new BackupManifest(
            DateTimeOffset.UnixEpoch, "prod/cache", BackupTopology.Cluster, "redis:8",
            IsEncrypted: false, [.. Enumerable.Repeat(file, shards)]);
        var settings = new BackupSettings("prod/cache", BackupTopology.Cluster, [], "redis:8", "", new(Last: 1))
        {
            Restore = new() { Backup = "one" },
        };
        var plan = new RestorePlanner(settings).Plan(new("one", manifest), [], []);

        var size = new JobLimits().ForRestore(plan);

        Assert.True(size.Deadline >= TimeSpan.FromHours(2) && size.Deadline > plan.Time * 4, $"{size.Deadline}");
        Assert.Equal(shards * bytes, size.ScratchBytes());
        Assert.Equal(size.DiskLimit, size.DiskRequest);
        Assert.Empty(new JobLimits().CheckRestore("restore", plan, serverMemory: null));
    }

    private static RestorePlanner Planner(string backup = RestoreRequest.Latest) => new(
        new("new/orders", BackupTopology.Standalone, [new("a", "a", 1)], "redis:8", "folder", new(Last: 1))
        {
            Restore = new() { Backup = backup, MaxMemory = 1000 },
        });

    private static StoredBackup Backup(int day, long keys)
    {
        var time = DateTimeOffset.UnixEpoch.AddDays(day);
        return new(
            StoredBackup.NewId(time, Guid.Empty),
            new(time, "shop/orders", BackupTopology.Standalone, "redis:8", false, [new("a", 1, "", keys)]));
    }
}
